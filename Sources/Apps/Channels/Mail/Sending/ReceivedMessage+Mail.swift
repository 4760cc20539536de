import Channels

/// A thread also has mail from third parties, such as the answer to a forward.
extension ReceivedMessage {
    func isFrom(_ address: String) -> Bool { details["from"] ?? "" == address }

    /// Whether the mail's header names all of these addresses.
    func involves(_ addresses: [String]) -> Bool {
        let parties = ["from", "replyTo", "to", "cc"].flatMap { (details[$0] ?? "").split(separator: "\n") }
        return Set(addresses).isSubset(of: parties.map(String.init))
    }
}
