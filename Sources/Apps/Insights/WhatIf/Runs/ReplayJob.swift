import AppCore
import Database
import Foundation
import JSONDocuments
import NIOPosix
import Reporting
import TandemSDK

/// Replays both versions for one seed in each job run, so that what-ifs take turns and resume after a crash.
struct ReplayJob: Sendable {
    static let name = "whatIf.replay"
    private static let attempts = 3
    private static let warningLimit = 50

    let services: Services

    var kind: JobKind {
        // The further attempts only record the failure.
        JobKind(
            Self.name, .atLeastOnce(attempts: Self.attempts + 10), ownSlots: 1,
            timeLimit: TimeInterval(2 * ReplayProcess.seconds + 40)
        ) { job in
            do {
                guard job.attempt <= Self.attempts else {
                    throw Problem.conflict(
                        "The replay was interrupted \(Self.attempts) times. The server's log has the cause.")
                }
                return try await replayNextSeed(of: job.key)
            } catch let problem as Problem {
                try await services.database.query(
                    """
                    WITH dropped AS (DELETE FROM what_if_setups WHERE run = \(job.key))
                    UPDATE what_ifs SET state = 'failed', error = \(problem.detail)
                    WHERE id = \(job.key) AND state <> 'done'
                    """)
                return .done
            }
        }
    }

    private func replayNextSeed(of id: String) async throws -> JobKind.Outcome {
        let rows = try await services.database.query(
            """
            UPDATE what_ifs SET state = 'running' WHERE id = \(id) AND state IN ('queued', 'running')
            RETURNING \(sql: WhatIfStore.columns(for: nil)), (SELECT setup FROM what_if_setups WHERE run = id)
            """)
        guard let row = rows.first else { return .done }
        guard let documents = try row.optional("setup", as: String.self) else {
            throw Problem.conflict("A restore from a backup interrupted this what-if. Start it again.")
        }
        let run = try row.decode(WhatIfRun.self)
        let request = run.request
        let end = run.to.timeIntervalSince(run.from)
        let stored = try JSONParser.parse(Array(documents.utf8), valueLimit: .max)
        let proposal = try stored["proposed"].map { Proposal(try TandemJSON.decode(from: $0.encoded), over: stored) }
        let setup = proposal?.before ?? CentreSetup(stored, division: request.division)
        let work = try await record(for: run, setup)
        let (tables, scoreNotes) = try await scoreTables(setup, work)
        // A large day takes seconds to encode, which must not hold up requests.
        let (scenarios, notes) = try await NIOThreadPool.singleton.runIfActive {
            var unchanged = DayModel(setup, work, until: end, seed: run.seedsDone + 1)
            for (queue, table) in tables { try unchanged.route(queue, by: table) }
            var changed = try unchanged.applying(
                request.changes, on: LocalDay(request.date, in: request.timeZone ?? "UTC"))
            if let proposal {
                changed.setup = proposal.after
                changed.warnings += proposal.warnings + proposal.warnings(forShifts: work.shifts)
            }
            return ([unchanged.scenario(), changed.scenario()], changed.warnings)
        }
        let unchanged = try await ReplayProcess.run(scenarios[0])
        let changed = scenarios[0] == scenarios[1] ? unchanged : try await ReplayProcess.run(scenarios[1])
        var counts = ["unchanged": unchanged["intervals"] ?? [], "changed": changed["intervals"] ?? []]
        var warnings = run.warnings
        if run.seedsDone == 0 {
            counts["recorded"] = Counts.intervals(of: work, until: end)
            let before = unchanged.strings(at: "warnings")
            warnings = scoreNotes + notes + before
            warnings += changed.strings(at: "warnings").filter { !before.contains($0) }.map {
                "With the changes: \($0)"
            }
        }
        let queues = Array((proposal?.after ?? setup).queues.keys)
        try await store(counts, Array(warnings.prefix(Self.warningLimit)), of: run, queues: queues)
        return .again(at: services.now)
    }

    /// Returns the tables by which queues route today, and what the user should know about them.
    private func scoreTables(
        _ setup: CentreSetup, _ work: RecordedWork
    ) async throws -> (tables: [String: ScoreTable], notes: [String]) {
        let reader = Principal(
            id: "apps:what-if", name: "what-if", clusterRoles: [.integration], divisions: ["*"], permissions: [])
        let cluster = services.cluster.client(for: reader)
        var tables: [String: ScoreTable] = [:]
        var notes: [String] = []
        for id in Set(work.entries.map(\.queue)).sorted() {
            guard let table = try await cluster.scores(ofQueue: id), table.expiresAt > services.now else { continue }
            let name = setup.queues[id]?["name"]?.text ?? id
            if table.predictiveHours == nil {
                tables[id] = table
                notes.append(
                    "\(name) is replayed with today's predictive scores. Each contact keeps its recorded handle time.")
            } else {
                notes.append("\(name) is in a trial of predictive routing. It is replayed with its standard method.")
            }
        }
        return (tables, notes)
    }

    private func record(for run: WhatIfRun, _ setup: CentreSetup) async throws -> RecordedWork {
        // Queues and agents without a division are shared by all, and their facts have an empty one.
        let divisions: [String] = run.divisions + [""]
        let work = try await RecordedWork(
            origin: run.from, period: (run.from - DayModel.warmUp)..<run.to,
            enteredSince: run.from - Double(DayModel.lead), queues: Array(setup.queues.keys), divisions: divisions,
            limit: DayModel.recordedLimit + 1, in: services.database)
        guard work.entries.count <= DayModel.recordedLimit else {
            throw Problem.conflict("The day has more than \(DayModel.recordedLimit) contacts. Choose one division.")
        }
        guard work.entries.contains(where: { $0.isCounted && $0.waitEnd ?? 0 >= 0 }) else {
            throw Problem.conflict(
                "No contacts were recorded in these queues on \(run.request.date). Choose another day.")
        }
        return work
    }

    /// Has no effect if the what-if was deleted, or another instance has stored this seed.
    private func store(
        _ counts: [String: JSONValue], _ warnings: [String], of run: WhatIfRun, queues: [String]
    ) async throws {
        let seed = run.seedsDone + 1
        let isLast = seed == run.request.seeds
        try await services.database.transaction { transaction in
            let updated = try await transaction.query(
                """
                UPDATE what_ifs SET seeds_done = \(seed), warnings = \(warnings), state = \(isLast ? "done" : "running")
                WHERE id = \(run.id) AND seeds_done = \(run.seedsDone) AND state = 'running' RETURNING id
                """)
            guard !updated.isEmpty else { return }
            for (version, intervals) in counts {
                try await transaction.query(
                    """
                    INSERT INTO what_if_counts
                    SELECT \(run.id), \(version), \(seed), queue, start - \(DayModel.lead), \(sql: Counts.columns)
                    FROM json_populate_recordset(NULL::what_if_counts, \(intervals.encodedText))
                    WHERE queue = ANY(\(queues)) AND offered + "leftQueue" + "flowOuts" > 0
                    """)
            }
            if isLast { try await transaction.query("DELETE FROM what_if_setups WHERE run = \(run.id)") }
        }
    }
}
