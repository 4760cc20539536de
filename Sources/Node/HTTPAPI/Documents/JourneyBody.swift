internal import JSONDocuments
import Primitives
import Routing

/// Journey events in JSON.
enum JourneyBody {
    static func view(_ event: JourneyEvent) -> JSONValue {
        .fields([
            "type": .text(event.type), "time": .time(event.time),
            "conversation": event.conversation.map { .text($0.key) },
            "attributes": ConversationBody.object(event.attributes),
        ])
    }

    /// - Throws: a 422 problem for a time that is invalid, in the future, or too old for the event to be retained.
    static func read(_ body: JSONValue, _ centre: CentreState, at now: Instant) throws(Problem) -> JourneyEvent {
        let time = try past(body["time"], "/time", at: now)
        // This field is not encrypted, so it must not hold personal data.
        if let text = body["conversation"]?.text, ConversationName.id(text) == nil {
            throw .invalid("/conversation", "must be the id of a conversation; put names of your own into attributes")
        }
        let type = body["type"]?.text ?? ""
        let rule = centre.eventTypes[type]?.document
        let event = JourneyEvent(
            type, at: time, of: body["conversation"]?.text.map { ConversationID($0) },
            RoutingRequestBody.attributes(body["attributes"]) ?? [], until: rule?.end(from: time))
        if event.isOver(at: now), let days = rule?.keepDays {
            throw .invalid("/time", "lies further back than the \(days) days for which events of this type are kept")
        }
        return event
    }

    /// Reads the time of a past event. The default is now.
    static func past(_ value: JSONValue?, _ pointer: String, at now: Instant) throws(Problem) -> Instant {
        guard let text = value?.text else { return now }
        guard let time = Timestamp.instant(text) else {
            throw .invalid(pointer, Timestamp.expectation)
        }
        // Allows for clock skew between machines.
        guard time <= now + .seconds(60) else { throw .invalid(pointer, "lies in the future") }
        return time
    }

    /// Returns the customer context that goes with an offer. `conversation` is the one being offered.
    static func context(
        _ view: CustomerView, events: [JourneyEvent], besides conversation: String?, _ centre: CentreState,
        at now: Instant
    ) -> JSONValue {
        .fields([
            "id": .text(view.id.key), "name": view.profile.name.map { .text($0) },
            "segment": view.profile.segment.map { .text($0) }, "facts": facts(view, besides: conversation, at: now),
            "journey": .list(events.reversed().filter { centre.isKept($0, at: now) }.map(Self.view)),
        ])
    }

    static func facts(_ view: CustomerView, besides conversation: String? = nil, at now: Instant) -> JSONValue {
        let contacts = view.history.contacts(at: now)
        return [
            "repeatContacts": .integer(Int64(contacts.all)), "abandonedContacts": .integer(Int64(contacts.abandoned)),
            "pendingInteractions": .integer(Int64(view.history.open.count { $0.key != conversation })),
        ]
    }
}
