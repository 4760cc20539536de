public import Primitives

/// The reason for taking the person in a conversation for its customer.
///
/// A claim gives no use of the customer's record. A number or address can be forged, so it gives only routing by the
/// record. Only a proof lets the person be told its content.
public enum IdentityBasis: UInt8, Sendable, CaseIterable, WireValue {  // wire: since=26
    /// The person has typed or keyed an identifier, or a form has passed it on.
    case claim = 0
    /// A claim on a channel that an administrator has set to route by claims.
    case routedClaim = 1
    case callerNumber = 2
    /// The sender of an SMS, or of an email without a passing verdict.
    case senderAddress = 3
    /// The centre has called or written to the customer's number or address. Anyone can answer.
    case contactedAddress = 4
    /// A messenger or social network has authenticated the sender.
    case account = 5
    /// The receiving mail server has confirmed the sender's domain.
    case mailVerdict = 6
    /// The centre's own site or app has signed the visitor's identity.
    case signIn = 7
    case flow = 8
    case agent = 9
    /// A client of the API vouches for the person. Also any confirmation that was stored before format 26.
    case integration = 10

    public var isClaim: Bool { self == .claim || self == .routedClaim }
    public var allowsRouting: Bool { self != .claim }

    public var isProof: Bool {
        switch self {
        case .claim, .routedClaim, .callerNumber, .senderAddress, .contactedAddress: false
        case .account, .mailVerdict, .signIn, .flow, .agent, .integration: true
        }
    }

    /// The name in the API.
    public var name: String { "\(self)" }
}

extension NewConversation {
    /// The stated basis of the link to the customer, or else the one that follows from the conversation's source.
    public var basis: IdentityBasis {
        if let statedBasis, statedBasis.isClaim == isUnverified { return statedBasis }
        if isUnverified { return .claim }
        if verification != nil { return .integration }
        if isOutbound { return .contactedAddress }
        func has(_ name: String, in list: [Attribute]) -> Bool { list.contains { $0.name == name } }
        if media == .voice || media == .callback {
            return has("externalId", in: customer) ? .integration : .callerNumber
        }
        // These attributes mark the conversations of the applications' mailboxes, numbers and messengers.
        guard has("channel", in: attributes), has("account", in: attributes) else { return .integration }
        return has("handle", in: customer) && !attributes.contains(Attribute("channel", "sms"))
            ? .account : .senderAddress
    }

    /// Records the basis. Formats before 26 store only that it is a claim or a proof.
    public mutating func state(_ basis: IdentityBasis, at format: FormatVersion) {
        if format >= .v26 { statedBasis = basis }
        if basis.isClaim {
            markUnverified(at: format)
        } else if self.basis != basis, format >= (basis.isProof ? .v25 : .v26) {
            verification = .confirmed
        }
    }
}
