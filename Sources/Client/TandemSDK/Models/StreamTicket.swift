public import Foundation

/// Lets a browser open an event stream without an `Authorization` header.
public struct StreamTicket: Decodable, Sendable {
    public let ticket: String
    public let expiresAt: Date
}
