import AppCore
import Foundation

/// The description of one secret of an OAuth client.
struct ClientSecret: APIModel {
    static let rules = [
        "hint": FieldRule(note: "The last four characters."),
        "secret": FieldRule(note: "Only in the response that creates it."),
    ]
    let id: String
    let hint: String
    let createdAt: Date
    let expiresAt: Date?
    let usedAt: Date?
    var secret: String?
}
