import AppCore
import Database
import TandemSDK

/// A copy of the names of queues, agents, skills, wrap-up codes, worktypes and workbins, which outlives their deletion.
struct Names {
    struct Entry: Encodable {
        let id: String
        let name: String
        /// Of a skill: `skill` or `language`.
        let kind: String?
        let division: String?
    }

    /// The cluster's kind for each kind in the table.
    static let kinds: [String: DocumentKind] = [
        "queue": .queues, "agent": .agents, "skill": .skills, "wrapUpCode": .wrapUpCodes, "worktype": .worktypes,
        "workbin": .workbins,
    ]
    private static let jobName = "reports.readName"

    let services: Services

    /// Returns SQL for the name of an id, or for the id itself if its name is unknown.
    static func sql(_ kind: String, of id: String) -> String {
        "coalesce((SELECT name FROM report_names WHERE kind = '\(kind)' AND id = \(id)), \(id))"
    }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 100), ownSlots: 4) { job in
            let key = job.key.split(separator: "/").map(String.init)
            guard let kind = Self.kinds[key[0]] else { return .done }
            do {
                let document: DocumentSummary = try await services.reportingClient.configuration(kind, key[1])
                try await Self.store([document], as: key[0], in: services.database)
            } catch let error as TandemError where error.status == 404 {
                // It has been deleted since.
            }
            return .done
        }
    }

    func scheduleRead(_ kind: String, _ id: String, in transaction: Transaction) async throws {
        guard Self.kinds[kind] != nil else { return }
        try await services.jobs.schedule(Self.jobName, key: "\(kind)/\(id)", at: services.now, in: transaction)
    }

    static func store(_ documents: [DocumentSummary], as kind: String, in database: some SQLExecutor) async throws {
        let entries = documents.map { Entry(id: $0.id, name: $0.name, kind: $0.kind, division: $0.division) }
        try await store(entries: entries, as: kind, in: database)
    }

    static func store(entries: [Entry], as kind: String, in database: some SQLExecutor) async throws {
        let json = try entries.jsonText()
        try await database.query(
            """
            INSERT INTO report_names SELECT \(kind), id, name,
                kind IS NOT DISTINCT FROM 'language', nullif(division, '')
            FROM json_populate_recordset(NULL::report_names, \(json))
            ON CONFLICT (kind, id) DO UPDATE
            SET name = excluded.name, is_language = excluded.is_language, division = excluded.division
            """)
    }
}
