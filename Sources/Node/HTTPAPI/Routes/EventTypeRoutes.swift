internal import JSONDocuments
import Routing
import RuleDocuments

/// Why events of a type are kept, and for how long (GDPR, article 5).
enum EventTypeRoutes {
    static let types = ConfigurationKind(
        plural: "event-types", singular: "event type", EventType.json, schema: .eventType,
        documents: { $0.eventTypes }, change: { .eventType($0, $1) })
}
