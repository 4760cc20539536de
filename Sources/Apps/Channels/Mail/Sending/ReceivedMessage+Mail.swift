import Channels

/// A thread also has mail from third parties, such as the answer to a forward.
extension ReceivedMessage {
    func isFrom(_ address: String) -> Bool { details["from"] ?? "" == address }

    /// Whether the mail's header names all of these addresses.
    func involves(_ addresses: [String]) -> Bool {
        Set(addresses).isSubset(of: Self.parties(in: details))
    }

    static func parties(in details: [String: String]) -> [String] {
        ["from", "replyTo", "to", "cc"].flatMap { addresses($0, in: details) }
    }

    static func addresses(_ name: String, in details: [String: String]) -> [String] {
        (details[name] ?? "").split(separator: "\n").map(String.init)
    }
}
