public import Foundation

/// A customer's profile.
public struct Customer: Decodable, Sendable {
    /// The customer's answer for one purpose, such as marketing.
    public struct Consent: Codable, Sendable {
        public var purpose: String
        public var granted: Bool
        /// Nil in a change means now.
        public var time: Date?
        public var source: String?

        public init(purpose: String, granted: Bool) {
            self.purpose = purpose
            self.granted = granted
        }
    }

    public let id: String
    public let createdAt: Date
    public let name: String?
    public let segment: String?
    public let attributes: [String: String]?
    public let divisions: [String]?
    public let consents: [Consent]?
    public let emails: [String]?
    public let phones: [String]?
    public let handles: [String]?
    public let externalIds: [String]?
    /// The records that are merged into this one.
    public let merged: [String]?
    public let mergedInto: String?
}

/// The fields of a new customer, or a change in which nil leaves a field as it is.
public struct CustomerFields: Encodable, Sendable {
    public var name: String?
    public var segment: String?
    public var attributes: [String: String]?
    public var divisions: [String]?
    /// Purposes that it does not name stay as they are.
    public var consents: [Customer.Consent]?
    public var emails: [String]?
    public var phones: [String]?
    public var handles: [String]?
    public var externalIds: [String]?

    public init(name: String? = nil, emails: [String]? = nil, divisions: [String]? = nil) {
        self.name = name
        self.emails = emails
        self.divisions = divisions
    }
}

public enum CustomerIdentifier: Sendable {
    case email(String)
    case phone(String)
    case handle(String)
    case externalId(String)
}

/// The customer that a set of identifiers names.
public struct ResolvedCustomer: Decodable, Sendable {
    /// `one`, `none` or `several`.
    public let match: String
    public let customer: Customer?
}

/// The customers that the caller may see, among those that a search found.
public struct CustomerMatches: Decodable, Sendable {
    public struct Match: Decodable, Sendable {
        public let id: String
        public let name: String?
        public let segment: String?
        public let emails: [String]?
        public let phones: [String]?
    }

    public let items: [Match]
    /// The ids that are left out because their stored data is damaged.
    public let unreadable: [String]?
    /// The divisions that the search is limited to; nil for all.
    public let divisions: [String]?
}

/// A hold that delays a customer's erasure.
public struct LegalHold: Decodable, Sendable {
    /// Also true if the hold is that of a customer with a common identifier. The other fields are then nil.
    public let active: Bool
    public let reason: String?
    public let placedBy: String?
    public let placedAt: Date?
}
