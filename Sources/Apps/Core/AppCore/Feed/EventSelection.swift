import TandemSDK

/// The event types that a ``FeedConsumer`` receives: names such as `agent.status`, or `agent` for all of an entity.
package struct EventSelection: Sendable, ExpressibleByArrayLiteral {
    package static let all = EventSelection(prefixes: [""])

    private let prefixes: [String]

    private init(prefixes: [String]) { self.prefixes = prefixes }
    package init(_ names: [String]) { prefixes = names.map { "com.tandem.\($0)." } }
    package init(arrayLiteral names: String...) { self.init(names) }

    package func contains(_ event: TandemEvent) -> Bool { prefixes.contains { event.type.hasPrefix($0) } }
}
