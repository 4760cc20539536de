public import Foundation

/// How a service line receives customers at one moment.
public struct Reception: Decodable, Sendable {
    /// What happens to a customer while the line is not open.
    public struct Action: Decodable, Sendable {
        /// `message`, `transfer`, `callback` or `end`.
        public let kind: String
        public let text: String?
        public let queue: String?
        public let number: String?
    }

    /// `open`, `closed`, `specialDay` or `emergency`.
    public let state: String
    /// When the state changes next.
    public let until: Date?
    public let specialDay: String?
    public let action: Action?
    public let queue: String?

    public var stateValue: ReceptionState { ReceptionState(rawValue: state) }
}
