import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Turns the feed's events into facts.
struct FactConsumer: FeedConsumer {
    private static let ignored: Set = ["offered", "refusedOften", "deleted"]

    let name = "reporting"
    let eventTypes: EventSelection = [
        "conversation", "workitem", "queue", "agent.status", "configuration", "customer.merged", "customer.unmerged",
        "customer.erased",
    ]
    let batchInterval = Duration.seconds(2)
    let services: Services

    func canWait(_ event: TandemEvent) -> Bool { event.concernsMessage }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        var byConversation: [String: [FactEvent]] = [:]
        var periods: [StatusPeriod] = []
        var moves: [DivisionMove] = []
        var deliveries: [FactEvent] = []
        var customers = CustomerChanges()
        var mayRegroup = false
        for event in events.compactMap(FactEvent.init) where !Self.ignored.contains(event.name) {
            customers.apply(event)
            switch event.entity {
            case "conversation" where event.name == "erased": break
            case "conversation" where event.name == "deliveryChanged": deliveries.append(event)
            case "conversation", "workitem": byConversation[event.subject, default: []].append(event)
            case "queue": if let id = event["conversation"] { byConversation[id, default: []].append(event) }
            case "agent" where event.name == "status":
                periods.append(
                    StatusPeriod(
                        agent: event.subject, division: event.division, began: event.time,
                        presence: event["presence"] ?? "", status: event["routingStatus"] ?? "",
                        busy: event.data["busy"]?.flag == true, away: event["awayReason"] ?? ""))
            case "configuration":
                guard let kind = event["kind"], let id = event["id"] else { break }
                if kind == "group" || kind == "agent" { mayRegroup = true }
                if kind == "agent", event["previousDivision"] != nil {
                    moves.append(DivisionMove(agent: id, division: event.division, time: event.time))
                }
                if event["action"] != "deleted" {
                    try await Names(services: services).scheduleRead(kind, id, in: transaction)
                } else if kind == "agent" {
                    periods.append(StatusPeriod(agent: id, division: event.division, began: event.time))
                }
            default: break
            }
        }
        if mayRegroup { try await AgentGroups(services: services).scheduleRead(in: transaction) }
        let writer = FactWriter(transaction: transaction, now: services.now)
        var hasResponses = false
        if !deliveries.isEmpty { try await transaction.lock(OpenResponseJob.name) }
        try await writer.change(conversations: Array(byConversation.keys), customers: customers) { facts in
            for event in byConversation[facts.id] ?? [] { facts.apply(event) }
            if facts.messages.contains(where: \.unmeasured) { hasResponses = true }
        }
        try await customers.eraseAgain(in: transaction)
        if try await writer.changeDeliveries(deliveries) { hasResponses = true }
        if hasResponses {
            try await services.jobs.schedule(
                OpenResponseJob.name, key: "all", at: services.now + OpenResponseJob.delay, in: transaction)
        }
        try await writer.start(periods, moves: moves)
    }

    func resynchronize(in database: Database) async throws {
        // Times are stored in whole milliseconds.
        let start = try TandemJSON.date(from: TandemJSON.text(of: services.now))
        try await Resynchronization(consumer: self, database: database, start: start).run()
        try await AgentGroups(services: services).scheduleRead(in: database)
    }
}

extension Services {
    var reportingClient: TandemClient { cluster.client(forChannel: "reporting") }
}
