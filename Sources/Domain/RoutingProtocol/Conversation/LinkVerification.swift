public import Primitives

/// Whether the person in a conversation is known to be the customer whose identifier they gave.
public enum LinkVerification: UInt8, Sendable, WireValue {  // wire: since=25
    case unverified = 0
    case confirmed = 1
    /// An unverified link was undone. Further claims in the same thread are ignored.
    case removed = 2
    /// A verified link was undone. The sender's address no longer decides the link, and a later one is verified.
    case corrected = 3
}

extension NewConversation {
    /// Stands in for ``verification`` in the formats before 25, which cannot store that.
    private static let unverifiedMark = Attribute("customerUnverified", "true")

    /// Whether the person has only claimed the conversation's identifiers and customer.
    public var isUnverified: Bool {
        verification.map { $0 == .unverified || $0 == .removed }
            ?? (hasVisitorInput || attributes.contains(Self.unverifiedMark))
    }

    /// The attributes that make the link unverified in any format. At their limit, the mark replaces the last one.
    public var markedAttributes: [Attribute] {
        [Self.unverifiedMark]
            + attributes.filter { $0.name != Self.unverifiedMark.name }.prefix(Self.attributeLimit - 1)
    }

    /// Records that the person has only claimed the identifiers, in the way that the format allows.
    public mutating func markUnverified(at format: FormatVersion) {
        if format >= .v25 {
            verification = .unverified
        } else if !isUnverified {
            attributes = markedAttributes
        }
    }

    /// The customer, unless the link is unverified.
    public var verifiedCustomer: CustomerID? { isUnverified ? nil : identification.customer }

    /// Whether a claim can no longer change the link.
    public var ignoresClaims: Bool { verification == .removed || verification == .corrected || verifiedCustomer != nil }

    /// Whether a visitor of the widget has typed an identifier, or could have given one to a flow.
    ///
    /// The widget's attributes decide, so that this also holds for conversations stored before format 25.
    private var hasVisitorInput: Bool {
        guard !customer.isEmpty || lease != nil || callback != nil else { return false }
        return attributes.contains(Attribute("channel", "web")) && attributes.contains { $0.name == "deployment" }
    }

    /// Takes the customer of a related conversation, with its verification. Only format 25 can inherit a confirmation.
    public mutating func inheritLink(of other: NewConversation, at format: FormatVersion) {
        if isUnverified, other.ignoresClaims { customer = other.customer }
        identification = other.identification
        routing.customer = other.identification.customer
        verification = other.verification
        if format >= .v26 { statedBasis = identification.customer == nil ? other.statedBasis : other.basis }
        guard isUnverified != other.isUnverified else { return }
        if other.isUnverified {
            markUnverified(at: format)
        } else if format >= .v25 {
            verification = .confirmed
        }
    }

    /// Removes the customer, the treatment chosen for that customer, and the named members of ``customer``.
    package mutating func unlink(dropping names: [String]) {
        verification = isUnverified ? .removed : .corrected
        identification = .anonymous
        statedBasis = nil
        treatment = nil
        routing.customer = nil
        routing.agentMessage = nil
        customer.removeAll { names.contains($0.name) }
    }
}
