import AppCore
import Database
import Foundation
import TandemSDK

/// A row of a fact table. Its properties have the names of the columns.
protocol Fact: Codable, Equatable {
    static var source: FactSource { get }
    /// The columns of the primary key.
    static var key: String { get }
    /// The quarter-hours whose roll-ups depend on the row.
    var quarters: [Int] { get }
}

/// Changes the facts of a whole batch with one read and one write for each table.
struct FactWriter {
    let transaction: Transaction
    let now: Date

    func change(
        conversations ids: [String], customers: CustomerChanges = CustomerChanges(),
        _ change: (inout ConversationFacts) -> Void
    ) async throws {
        guard !ids.isEmpty || !customers.merges.isEmpty else { return }
        try await Reporting.retainFacts(during: transaction)
        let wanted: SQL = "conversation = ANY(\(ids)) ORDER BY number"
        let stored = try await transaction.query(
            """
            SELECT (\(sql: Interaction.selection(wanted))) AS interactions, (\(sql: Leg.selection(wanted))) AS legs,
                (\(sql: Contact.selection(wanted))) AS contacts
            """)[0]
        let oldInteractions = Dictionary(grouping: try stored.json("interactions", as: [Interaction].self)) {
            $0.conversation
        }
        let oldLegs = Dictionary(grouping: try stored.json("legs", as: [Leg].self)) { $0.conversation }
        let hasTasks = ids.contains { $0.hasPrefix("w-") }
        let oldTasks = Dictionary(grouping: hasTasks ? try await TaskFact.read(wanted, in: transaction) : []) {
            $0.conversation
        }
        var tasks = Changes<TaskFact>()
        var backlog = [BacklogChange]()
        var interactions = Changes<Interaction>()
        var legs = Changes<Leg>()
        var messages = Changes<MessageFact>()
        var changed: [ConversationFacts] = []
        for id in ids {
            var old = ConversationFacts(id: id)
            old.interactions = oldInteractions[id] ?? []
            old.legs = oldLegs[id] ?? []
            old.tasks = oldTasks[id] ?? []
            var new = old
            change(&new)
            new.link()
            interactions.add(from: old.interactions, to: new.interactions)
            legs.add(from: old.legs, to: new.legs)
            tasks.add(from: old.tasks, to: new.tasks)
            messages.add(from: [], to: new.messages)
            backlog += new.backlog
            changed.append(new)
        }
        try await save(interactions)
        try await save(legs)
        try await save(tasks)
        try await save(messages)
        try await add(backlog)
        try await ContactWriter(facts: self, customers: customers).update(stored.json("contacts"), from: changed)
    }

    /// - Parameter periods: in order for each agent.
    func start(_ periods: [StatusPeriod], moves: [DivisionMove] = []) async throws {
        let agents = Set(periods.map(\.agent) + moves.map(\.agent))
        guard !agents.isEmpty else { return }
        let byAgent = Dictionary(grouping: try await withDefinedReasons(periods)) { $0.agent }
        let movesByAgent = Dictionary(grouping: moves) { $0.agent }
        let wanted: SQL = "agent = ANY(\(Array(agents))) AND ended IS NULL"
        let open = Dictionary(grouping: try await StatusPeriod.read(wanted, in: transaction)) { $0.agent }
        var changes = Changes<StatusPeriod>()
        for agent in agents {
            let ownPeriods = byAgent[agent] ?? []
            let ownMoves = movesByAgent[agent] ?? []
            var old = open[agent] ?? []
            // Only a move, or a status that precedes one, can change a period that has ended.
            if let current = old.last, current.moved == true || !ownMoves.isEmpty,
                let earliest = (ownPeriods.map(\.began) + ownMoves.map(\.time)).min(), earliest < current.began
            {
                old = try await endedPeriods(of: agent, after: earliest) + old
            }
            var rows = old
            for period in ownPeriods { rows.start(period) }
            for move in ownMoves { rows.apply(move) }
            changes.add(from: old, to: rows)
        }
        try await save(changes)
    }

    private func endedPeriods(of agent: String, after time: Date) async throws -> [StatusPeriod] {
        try await StatusPeriod.read(
            """
            agent = \(agent) AND ended > \(time) AND (began >= \(time - 3_600)
                OR ended - began > '1 hour' AND tstzrange(began, ended, '[]') @> \(time)::timestamptz)
            ORDER BY began
            """, in: transaction)
    }

    /// The cluster takes any id as an away reason. One that the agent's division cannot choose counts as no reason.
    private func withDefinedReasons(_ periods: [StatusPeriod]) async throws -> [StatusPeriod] {
        let named = Set(periods.compactMap(\.away)).subtracting([""])
        guard !named.isEmpty else { return periods }
        let rows = try await transaction.query(
            "SELECT id, division FROM report_names WHERE kind = 'awayReason' AND id = ANY(\(Array(named)))")
        let defined: [(id: String, division: String?)] = try rows.map {
            (try $0.get("id"), try $0.optional("division"))
        }
        return periods.map { period in
            var checked = period
            let isDefined = defined.contains {
                $0.id == period.away && $0.division ?? period.division == period.division
            }
            if !isDefined { checked.away = "" }
            return checked
        }
    }

    /// Adds each change to its quarter-hour, and subtracts it from its group's row at infinity.
    private func add(_ changes: [BacklogChange]) async throws {
        guard !changes.isEmpty else { return }
        let dimensions = BacklogChange.dimensions
        let measures = Metric.ofBacklog.measures.map(\.name)
        let values: [String] =
            dimensions.indices.map { "keys[\($0 + 1)]" } + measures.indices.map { "sum(sign * amounts[\($0 + 1)])" }
        let sums = measures.map { "\($0) = report_backlog.\($0) + excluded.\($0)" }
        try await transaction.query(
            """
            INSERT INTO report_backlog (began, \(raw: (dimensions + measures).joined(separator: ", ")))
            SELECT quarter, \(raw: values.joined(separator: ", "))
            FROM json_to_recordset(\(try changes.jsonText()))
                    AS change (began timestamptz, keys text[], amounts numeric[]),
                LATERAL (VALUES (began, 1), ('infinity', -1)) AS entry (quarter, sign)
            GROUP BY quarter, keys
            ON CONFLICT ON CONSTRAINT report_backlog_pkey DO UPDATE SET \(raw: sums.joined(separator: ", "))
            """)
    }

    func save<Row>(_ changes: Changes<Row>) async throws {
        guard let sample = changes.rows.first else { return }
        let table = Row.source.table
        let assignments = Mirror(reflecting: sample).children.compactMap(\.label).map { "\($0) = excluded.\($0)" }
        let json = try changes.rows.jsonText()
        let isLong = changes.quarters.count > FactSource.markLimit
        if isLong { try await Row.source.invalidate(changes.quarters, now: now, in: transaction) }
        try await transaction.query(
            """
            WITH marks AS (\(sql: Row.source.invalidation(of: isLong ? [] : changes.quarters, now: now)))
            INSERT INTO \(raw: table) SELECT * FROM json_populate_recordset(NULL::\(raw: table), \(json))
            ON CONFLICT (\(raw: Row.key)) DO UPDATE SET \(raw: assignments.joined(separator: ", "))
            """)
    }
}

struct Changes<Row: Fact> {
    var rows: [Row] = []
    var quarters: Set<Int> = []

    mutating func add(from old: [Row], to new: [Row]) {
        for (index, row) in new.enumerated() where index >= old.count || row != old[index] {
            rows.append(row)
            quarters.formUnion(row.quarters)
            if index < old.count { quarters.formUnion(old[index].quarters) }
        }
    }
}

extension Fact {
    static func read(_ condition: SQL, in transaction: Transaction) async throws -> [Self] {
        try await transaction.query(selection(condition))[0].json("facts")
    }

    static func selection(_ condition: SQL) -> SQL {
        """
        SELECT json_strip_nulls(coalesce(json_agg(fact), '[]')) AS facts
        FROM (SELECT * FROM \(raw: source.table) WHERE \(sql: condition)) AS fact
        """
    }
}

extension Date {
    /// The number of the quarter-hour since 1970.
    package var quarter: Int { Int(timeIntervalSince1970) / 900 }

    func milliseconds(since start: Date) -> Double { max(0, (timeIntervalSince(start) * 1_000).rounded()) }
}
