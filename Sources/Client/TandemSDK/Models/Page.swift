/// One page of a list.
public struct Page<Item: Decodable & Sendable>: Decodable, Sendable {
    public let items: [Item]
    /// Send it as `cursor` to read the next page; nil on the last one.
    public let nextCursor: String?
    /// The ids of conversations, work items or customers that are left out because their stored data is damaged.
    public let unreadable: [String]?
}

/// An empty request body, or a response whose content does not matter.
public struct Empty: Codable, Sendable {
    public init() {}
}
