/// Messages of a conversation, oldest first.
public struct MessageList: Sendable {
    public var items: [Message]
    /// Names the lost messages or files that the list may lack entries from. Empty unless the cluster has lost data.
    public let unreadable: [String]

    public init(items: [Message], unreadable: [String] = []) {
        self.items = items
        self.unreadable = unreadable
    }
}
