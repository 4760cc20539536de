public import Primitives

/// The result of identifying the customer when an interaction arrives (CE05, BL1).
public enum Identification: Sendable, Equatable, WireValue {  // wire: since=23
    case known(CustomerID)  // wire: tag=1
    /// The interaction has no identifier that its medium uses.
    case anonymous  // wire: tag=2
    /// Several customers share the identifier, so none of them is linked.
    case ambiguous  // wire: tag=3
    /// The lookup did not finish in time. The interaction is routed as anonymous.
    case degraded  // wire: tag=4
    /// The customer was erased after the interaction ended.
    case forgotten  // wire: tag=5

    public var customer: CustomerID? { if case .known(let customer) = self { customer } else { nil } }

    /// The name in the API.
    public var name: String {
        switch self {
        case .known: "known"
        case .anonymous: "anonymous"
        case .ambiguous: "ambiguous"
        case .degraded: "degraded"
        case .forgotten: "forgotten"
        }
    }

    public static let names = [known(CustomerID("")), anonymous, ambiguous, degraded, forgotten].map(\.name)
}
