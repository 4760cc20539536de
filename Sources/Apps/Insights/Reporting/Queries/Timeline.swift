import Database
import Foundation

/// Describes the facts of a conversation in sentences.
struct Timeline {
    /// The conversation's events that the store keeps. `%` stands for the agent.
    static let sentences: [String: String] = [
        "leased": "Self-service started", "leaseReleased": "Self-service ended", "assigned": "Directed to %",
        "held": "% put the customer on hold", "parked": "% parked the conversation", "resumed": "% resumed",
        "connectFailed": "% could not be connected", "agentLost": "% was disconnected",
        "monitorBegan": "% started to monitor", "monitorEnded": "% stopped monitoring",
        "coachBegan": "% started to coach", "coachEnded": "% stopped coaching",
        "callbackAgreed": "A callback was agreed", "dialing": "% called the customer back",
        "notReached": "% did not reach the customer", "interactionAdded": "% added a second medium",
        "snoozed": "Snoozed", "followUp.due": "The snooze ended",
        "followUp.reply": "The customer's message ended the snooze",
        "followUp.woken": "The snooze was ended early", "followUp.reopened": "Reopened for a follow-up",
        "followUp.replyFailed": "Returned because a reply failed",
    ]
    private static let outcomes: [String: String] = [
        "declined": "% declined", "unanswered": "% did not answer", "withdrawn": "The offer to % was withdrawn",
        "abandoned": "The customer gave up", "removed": "Left the queue",
    ]

    /// By "kind/id".
    private let names: [String: String]
    private var events: [InteractionEvent] = []

    private init(names: [String: String]) { self.names = names }

    /// Returns nil if the user may see no part of the conversation.
    static func detail(
        of id: String, _ run: QueryRun, sources: [any TimelineSource.Type]
    ) async throws -> InteractionDetail? {
        let conversation = ReportedConversation(key: id)
        let rows = try await InteractionList(run: run).rows(of: conversation)
        guard !rows.isEmpty else { return nil }
        let access = run.plan.access
        let numbers = rows.compactMap { $0.key["number"] }
        let legs = try await Leg.read(
            """
            conversation = \(conversation.id) AND coalesce(interaction = ANY(\(numbers)), true)
                AND \(sql: access.sql) ORDER BY began, ticket, part
            """, in: run.transaction)
        let interactions = try await Interaction.read(
            "conversation = \(conversation.id) AND number = ANY(\(numbers)) ORDER BY number", in: run.transaction)
        let events = interactions.flatMap { interaction in
            let seesAll = access.allSatisfy {
                $0.dimension.id == "division" && $0.values.contains(interaction.division)
            }
            return (interaction.events ?? []).filter { event in seesAll || legs.contains { $0.agent == event.agent } }
        }
        let ids: [String] = legs.flatMap { [$0.queue, $0.agent, $0.code] } + events.compactMap(\.agent)
        let names = try await run.query(
            """
            SELECT coalesce(json_object_agg(kind || '/' || id, name), '{}') AS names FROM report_names
            WHERE id = ANY(\(ids))
            """
        )
        var timeline = Timeline(names: try names[0].json("names"))
        for item in interactions { timeline.add(item.began, "started", item.dormant == nil ? "Started" : "Reopened") }
        for leg in legs { timeline.add(leg) }
        for event in events { timeline.add(event.time, event.type, sentences[event.type], agent: event.agent) }
        for source in sources {
            for entry in try await source.timeline(of: id, in: run.transaction)
            where legs.contains(where: { $0.agent == entry.agent }) {
                timeline.add(entry.time, entry.type, entry.sentence, agent: entry.agent)
            }
        }
        for item in interactions { timeline.add(item.ended, "ended", "Ended") }
        return InteractionDetail(
            id: id, columns: InteractionList.columns, interactions: rows, segments: legs.map(timeline.segment),
            timeline: timeline.events.sorted { $0.time < $1.time })
    }

    private mutating func add(_ leg: Leg) {
        let agent = name("agent", leg.agent) ?? ""
        let queue = name("queue", leg.queue) ?? ""
        if leg.part == 0, leg.role == "pulled" {
            add(leg.began, "queued", "Taken from a workbin")
        } else if leg.part == 0, leg.role == "followUp" {
            add(leg.began, "queued", "Returned to \(queue)")
        } else if leg.part == 0, leg.role == "transfer" {
            add(leg.began, "queued", "Waited for a colleague in \(queue)")
        } else if leg.part == 0 {
            add(leg.began, "queued", leg.role == "owner" ? "Entered \(queue)" : "\(leg.role.capitalized) in \(queue)")
        }
        add(leg.overflowed, "flowedOut", "Overflowed from \(queue)")
        add(leg.alerted, "alerting", "Offered to \(agent)")
        add(leg.answered, "answered", "\(agent) accepted")
        if !["owner", "transfer"].contains(leg.role) {
            add(leg.offered ?? leg.taken, "handedOver", "\(agent) took over")
        } else if leg.offered != nil, leg.taken != nil, leg.unreplied == nil {
            add(leg.exited, "replied", "The customer got the first reply")
        } else if leg.unreplied == true {
            add(leg.exited, "notReplied", "Left \(queue) without a reply")
        }
        if let outcome = leg.outcome { add(leg.ended, outcome, Self.outcomes[outcome], agent: leg.agent) }
        if leg.transferred { add(leg.ended, "transferred", "Transferred from \(agent)") }
        let code = name("wrapUpCode", leg.code)
        add(leg.handled, "handled", code.map { "\(agent) wrapped up: \($0)" } ?? "\(agent) finished")
    }

    private mutating func add(_ time: Date?, _ type: String, _ sentence: String?, agent: String? = nil) {
        guard let time, let sentence else { return }
        let text = agent.map { sentence.replacing("%", with: name("agent", $0) ?? "") } ?? sentence
        events.append(InteractionEvent(time: time, type: type, text: text))
    }

    private func segment(_ leg: Leg) -> InteractionSegment {
        func seconds(_ milliseconds: Double?) -> Double? { milliseconds.map { $0 / 1_000 } }
        return InteractionSegment(
            queue: leg.queue, queueName: name("queue", leg.queue) ?? "", agent: leg.agent.isEmpty ? nil : leg.agent,
            agentName: name("agent", leg.agent), role: leg.role, outcome: leg.outcome, startedAt: leg.began,
            answeredAt: leg.answered, endedAt: leg.ended, waitSeconds: seconds(leg.wait),
            alertSeconds: seconds(leg.ring), talkSeconds: seconds(leg.talk), holdSeconds: seconds(leg.hold),
            afterContactWorkSeconds: seconds(leg.wrapup), wrapUpCode: name("wrapUpCode", leg.code))
    }

    private func name(_ kind: String, _ id: String) -> String? { id.isEmpty ? nil : names["\(kind)/\(id)"] ?? id }
}
