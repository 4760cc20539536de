import JSONDocuments
import Reporting

/// Writes a day as a scenario file (docs/scenarios.md).
extension DayModel {
    func scenario() -> [UInt8] {
        // Work can wait for an agent who serves none of the queues, or who stayed away.
        let named = contacts.flatMap(\.directAgents).filter(setup.agents.keys.contains)
        let present = setup.staff.filter { shifts[$0]?.isEmpty == false }.union(named)
        var controls: [JSONValue] = []
        for agent in present.sorted() {
            for shift in shifts[agent, default: RangeSet()].ranges {
                controls.append(["at": Self.time(shift.lowerBound), "agent": .text(agent), "onQueue": true])
                controls.append(["at": Self.time(shift.upperBound), "agent": .text(agent), "onQueue": false])
            }
        }
        var list: [UInt8] = []
        for (index, contact) in contacts.enumerated() {
            guard contact.arrival.isRouted || present.contains(contact.arrival.agent ?? "") else { continue }
            if !list.isEmpty { list += ",".utf8 }
            list += interaction(contact, index, present).encoded
            if contact.arrival.isRouted { controls += Self.controls(of: contact, index, present) }
        }
        for (queue, table) in scores.sorted(by: { $0.key < $1.key }) where setup.queues[queue] != nil {
            controls.append(["at": 0, "queue": .text(queue), "scores": table])
        }
        let rest = setup.scenario(with: present).setting("controls", to: .list(controls)).setting(
            "until", to: Self.time(end))
        return CentreSetup.file(interactions: list, rest)
    }

    private func interaction(_ contact: Contact, _ index: Int, _ present: Set<String>) -> JSONValue {
        let entry = contact.arrival
        let talk = contact.handling?.talk ?? 0
        let parked: [JSONValue] = (contact.handling?.parkings ?? []).map {
            ["afterSeconds": Self.seconds($0.share * talk), "seconds": Self.seconds($0.seconds)]
        }
        let common = JSONValue.fields([
            "id": .text("\(index)"), "at": Self.time(entry.time), "queue": .text(entry.queue),
            "mediaType": .text(entry.mediaType), "label": entry.routing?.label.map(JSONValue.text),
            "handleSeconds": Self.seconds(talk), "parked": Self.list(parked),
            "afterContactSeconds": Self.seconds(contact.handling?.afterContact ?? 0),
        ])
        guard entry.isRouted else {
            return common.setting("direction", to: "outbound").setting("agent", to: entry.agent.map(JSONValue.text))
        }
        // An overflow to a callback needs a valid number of its own.
        let callsBack =
            entry.mediaType == "voice" && setup.queues[entry.queue]?["overflow"]?["action"]?.text == "callback"
        let waiting = JSONValue.fields([
            "contactClass": entry.contactClass.map(JSONValue.text), "continues": entry.continues.map(JSONValue.text),
            "patienceSeconds": contact.patience.map(Self.seconds),
            "ringSeconds": Self.seconds(min(contact.handling?.ring ?? 0, CentreSetup.alertSeconds)),
            "number": callsBack ? .text("+4930\(20_000_000 + index)") : nil,
            "opensAt": contact.opening.map(Self.time), "closesAt": contact.closing.map(Self.time),
            "cancelledAt": contact.course.cancellation.map { Self.time(entry.time + $0) },
            "dial": Self.list(contact.course.failedDials.map { [Self.seconds($0), "noAnswer"] }),
        ])
        let parts = [common, Self.fields(of: contact.request, contact), Self.targets(of: contact, present), waiting]
        return .object(parts.flatMap { $0.members ?? [] })
    }

    /// An agent who is not present is left out, as the router skips one who is off queue.
    private static func targets(of contact: Contact, _ present: Set<String>) -> JSONValue {
        guard let routing = contact.arrival.routing else { return [:] }
        func agent(_ id: String?) -> JSONValue? { id.flatMap { present.contains($0) ? .text($0) : nil } }
        let preferred: [JSONValue] = (routing.preferred ?? []).compactMap { term in
            let parts = term.split(separator: ":").map(String.init)
            guard let id = agent(parts.first), let score = parts.last.flatMap({ Int64($0) }) else { return nil }
            return ["agent": id, "score": .integer(score)]
        }
        let direct = agent(contact.request.direct)
        return .fields([
            "routing": .fields(["direct": direct, "subscriber": agent(routing.subscriber)]),
            "ownerWaitSeconds": direct == nil ? nil : routing.ownerWait.map(seconds),
            "lastAgent": agent(routing.lastAgent), "preferredAgents": list(preferred),
            "excludedAgents": list((routing.excluded ?? []).compactMap(agent)),
        ])
    }

    /// The fields that an arrival and an edit share.
    private static func fields(of request: RecordedRouting.Request, _ contact: Contact) -> JSONValue {
        let offset: Double = (contact.arrival.routing?.keptAge ?? 0) + (request.ageOffset ?? 0)
        return .fields([
            "priority": .integer(Int64(request.priority)), "skills": .list(request.skills.map(skillRequest)),
            "routingAgeOffset": contact.arrival.routing == nil
                ? nil : .number(min(max((offset * 1_000).rounded() / 1_000, -ageLimit), ageLimit)),
        ])
    }

    /// The replay refuses those for a contact that no longer waits.
    private static func controls(of contact: Contact, _ index: Int, _ present: Set<String>) -> [JSONValue] {
        func control(_ fields: JSONValue, after delay: Double) -> JSONValue {
            // At the instant of an arrival, controls come first.
            fields.setting("at", to: time(contact.arrival.time + max(delay, 0.002)))
                .setting("interaction", to: .text("\(index)"))
        }
        var controls = contact.course.moves.map { control(["queue": .text($0.queue)], after: $0.after) }
        var direct = contact.request.direct
        for (after, request) in contact.course.edits {
            let assigned = request.direct.flatMap { $0 != direct && present.contains($0) ? JSONValue.text($0) : nil }
            controls.append(control(fields(of: request, contact).setting("direct", to: assigned), after: after))
            direct = request.direct
        }
        return controls + (contact.course.callback.map { [control(["callback": [:]], after: $0)] } ?? [])
    }

    /// Reads a skill's id, or one of the event field `skillTerms`.
    private static func skillRequest(_ term: String) -> JSONValue {
        let parts = term.split(separator: ":").map(String.init)
        guard parts.count >= 3, let low = Double(parts[1]), let high = Double(parts[2]) else {
            return ["skill": .text(term)]
        }
        return [
            "skill": .text(parts[0]), "minimumProficiency": .number(low), "maximumProficiency": .number(high),
            "supplementary": .flag(parts.count > 3),
        ]
    }

    /// The largest age offset of a scenario, in seconds.
    private static let ageLimit = 31_536_000.0

    private static func list(_ items: [JSONValue]) -> JSONValue? { items.isEmpty ? nil : .list(items) }

    private static func time(_ time: Double) -> JSONValue { seconds(time + Double(lead)) }

    /// Rounds to milliseconds, and cuts lengths that would outlast any replay.
    private static func seconds(_ value: Double) -> JSONValue {
        let bounded: Double = min(max(0, value), Double(2 * lead))
        return .number((bounded * 1_000).rounded() / 1_000)
    }
}
