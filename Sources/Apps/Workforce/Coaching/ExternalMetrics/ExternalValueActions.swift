import Accounts
import AppCore
import Database
import Foundation
import Imports
import JSONDocuments
import Planning
import Tables
import Workforce

/// Receives, corrects and removes the values of one external metric.
struct ExternalValueActions: Sendable {
    struct Receipt: APIModel {
        static let schemaName = "ExternalValueReceipt"
        static let rules = ["notes": FieldRule(note: "Why stored values earn no points, or may count twice.")]
        var created = 0
        var updated = 0
        var unchanged = 0
        var removed = 0
        var refused: [Refusal] = []
        var notes: [String] = []
    }

    struct Refusal: APIModel {
        static let schemaName = "ExternalValueRefusal"
        static let rules = ["pointer": FieldRule(note: "Of the item in the request, as /values/3.")]
        let pointer: String
        let reason: String
    }

    /// The days for which values are accepted. ``PointsJob`` scores two more, to allow for time zones.
    static let openDays = 60
    static let overlapNote =
        "Some days have both a total without an id and single values, and both count. "
        + "If they are the same results, remove one of them."
    private static let batchSize = 5_000

    let id: String
    let metric: ExternalMetric
    private let user: Principal
    private let services: Services
    private let now: Date
    /// Of the agents for whom the user may send values.
    private let divisions: [String: String]
    /// Users' ids by username and address, in lower case.
    private let logins: [String: String]
    private var references = StaffSheet.References()

    /// - Parameter names: the texts that will name agents. Nil prepares for any address.
    init(_ id: String, naming names: [String]?, for user: Principal, _ services: Services) async throws {
        let metric = try await ConfigurationStore<ExternalMetric>(services).document(id, for: user)
        let agents = try await Staff(services, division: metric.division).setup.agents
        self.id = id
        self.metric = metric
        self.user = user
        self.services = services
        now = services.now
        var asked = names?.filter { agents[$0] == nil } ?? []
        if names == nil {
            asked = try await StaffMember.read(Array(agents.keys), in: services.database).values.compactMap(\.email)
        }
        logins = try await StaffMember.ids(named: Array(Set(asked.map { $0.lowercased() })), in: services.database)
        divisions = agents.mapValues { $0["division"]?.text ?? "" }.filter {
            metric.division ?? $1 == $1 && user.sees($1)
        }
        for agent in divisions.keys { references.add(person: agent, name: agents[agent]?["name"]?.text) }
    }

    /// Returns the agent that a text names: as an id, as a username or address, or else as a name.
    func agent(named text: String) -> String? {
        [text, logins[text.lowercased()], references.person(named: text)].compactMap(\.self).first {
            divisions[$0] != nil
        }
    }

    /// Returns the cause for which a value is refused, if any.
    /// - Parameter agent: the one that it names.
    func objection(to value: ExternalValue, agent: String?) -> String? {
        let scope = metric.division == nil ? "your divisions" : "the metric's division"
        return if agent == nil {
            "“\(value.agent.prefix(100))” names no single agent of \(scope)."
        } else if (value.date == nil) == (value.time == nil) {
            "It needs either a date or a time."
        } else if value.moment > now + (value.date == nil ? 3_600 : 26 * 3_600) {
            "It is in the future."
        } else if isFinal(value.moment) {
            "It is more than \(Self.openDays) days old, and those days' points are final."
        } else {
            nil
        }
    }

    /// Stores values that have no objection and distinct keys. Corrections, removals and imports are audited.
    func store(
        _ values: [(pointer: String, value: ExternalValue)], removing keys: [String] = [], isImport: Bool = false,
        in transaction: Transaction
    ) async throws -> Receipt {
        let store = ExternalValueStore(metric: id, database: transaction)
        try await store.lock(transaction)
        var receipt = Receipt()
        var touched = Set<String>()
        func mayChange(_ old: ExternalValueStore.Stored, at pointer: String) -> Bool {
            let reason =
                !user.sees(old.division)
                ? "Its id belongs to a value of another division."
                : isFinal(old.moment) ? "The value with its id is more than \(Self.openDays) days old, and final." : nil
            if let reason {
                receipt.refused.append(Refusal(pointer: pointer, reason: reason))
            } else {
                touched.insert(old.agent)
            }
            return reason == nil
        }
        let doomed = try await store.stored(keys)
        let removed = keys.enumerated().filter { index, key in
            doomed[key].map { mayChange($0, at: "/remove/\(index)") } == true
        }
        try await store.delete(removed.map(\.element))
        receipt.removed = removed.count
        for first in stride(from: 0, to: values.count, by: Self.batchSize) {
            let batch = values[first...].prefix(Self.batchSize)
            let stored = try await store.stored(batch.map(\.value.key))
            var changed: [ExternalValue] = []
            for (pointer, value) in batch {
                if let old = stored[value.key] {
                    let isSame = old.agent == value.agent && old.day == value.date && old.value == value.value
                    if isSame, old.moment.sqlText == value.moment.sqlText {
                        receipt.unchanged += 1
                        continue
                    }
                    guard mayChange(old, at: pointer) else { continue }
                }
                if stored[value.key] == nil { receipt.created += 1 } else { receipt.updated += 1 }
                touched.insert(value.agent)
                changed.append(value)
            }
            try await store.delete(changed.map(\.key))
            try await store.insert(changed, divisions: divisions, by: user.name, at: now)
        }
        try await store.revise(touched)
        if receipt.updated + receipt.removed + (isImport ? receipt.created : 0) > 0 {
            try await audit(receipt, in: transaction)
        }
        receipt.notes = try await startScoring(values.map(\.value), hasChanges: !touched.isEmpty, in: transaction)
        if try await store.overlapsTotal(of: touched, receivedAt: now) { receipt.notes.append(Self.overlapNote) }
        return receipt
    }

    private func isFinal(_ time: Date) -> Bool { time < now - 86_400 * Double(Self.openDays) }

    private func audit(_ receipt: Receipt, in transaction: Transaction) async throws {
        try await AuditLog.record(
            kind: "external-values", id: id, before: nil,
            after: [
                "name": .text(metric.name), "created": .integer(Int64(receipt.created)),
                "updated": .integer(Int64(receipt.updated)), "removed": .integer(Int64(receipt.removed)),
            ], by: user, at: now, in: transaction)
    }

    /// Wakes the profiles that use the metric, and returns the causes for which values earn no points.
    private func startScoring(
        _ values: [ExternalValue], hasChanges: Bool, in transaction: Transaction
    ) async throws -> [String] {
        let profiles = try await ConfigurationStore<GamificationProfile>(services).readableDocuments(in: transaction)
            .filter { $0.document.objectives.contains { $0.externalMetric == id } }
        for profile in profiles where hasChanges {
            try await PointsJob(services: services).wakeSoon(profile.id, in: transaction)
        }
        let (settings, since) = try await PointStore(services, in: transaction).gamification()
        guard !profiles.isEmpty else { return ["No gamification profile has an objective for this metric yet."] }
        guard let since else { return ["Gamification is switched off, so no points are given."] }
        let zone = try profiles[0].document.zone()
        let starts = profiles.map { $0.document.firstDay(settings, activeSince: since, in: zone) }
        guard let first = starts.min(),
            values.contains(where: { $0.date ?? LocalDate(of: $0.moment, in: zone) < first })
        else { return [] }
        return ["Points are given from \(first), so earlier values earn none."]
    }
}
