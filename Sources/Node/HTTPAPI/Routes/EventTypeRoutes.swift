internal import JSONDocuments
import Routing

/// Why events of a type are kept, and for how long (GDPR, article 5).
enum EventTypeRoutes {
    static let types = ConfigurationKind(
        plural: "event-types", singular: "event type", schema: .eventType, view: .eventTypeView,
        ids: { $0.eventTypes.keys.sorted() },
        find: { centre, id in
            centre.eventTypes[id].map { .init(version: $0.version, division: "", view: view($0.document, id: id)) }
        },
        change: { id, body, _ throws(Problem) in
            let days = body["keepDays"]?.integer.map { UInt16(clamping: $0) }
            return .eventType(id, EventType(purpose: body["purpose"]?.text ?? "", keepDays: days))
        },
        removal: { .eventType($0, nil) })

    static func view(_ type: EventType, id: String) -> JSONValue {
        .fields([
            "id": .text(id), "purpose": .text(type.purpose), "keepDays": type.keepDays.map { .integer(Int64($0)) },
        ])
    }
}
