/// The reason for taking the person in a conversation for its customer. Later releases may add values.
public struct CustomerBasis: RawRepresentable, Codable, Hashable, Sendable {
    public static let claim = Self(rawValue: "claim")
    public static let routedClaim = Self(rawValue: "routedClaim")
    public static let callerNumber = Self(rawValue: "callerNumber")
    public static let senderAddress = Self(rawValue: "senderAddress")
    public static let contactedAddress = Self(rawValue: "contactedAddress")
    public static let account = Self(rawValue: "account")
    public static let mailVerdict = Self(rawValue: "mailVerdict")
    public static let signIn = Self(rawValue: "signIn")
    public static let flow = Self(rawValue: "flow")
    public static let agent = Self(rawValue: "agent")
    public static let integration = Self(rawValue: "integration")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }

    var isClaim: Bool { self == .claim || self == .routedClaim }
}
