import AppCore
import Database
import Foundation
import JSONDocuments

/// The contacts of one campaign, in order, with the reason why each was or was not tried.
struct ContactQueue {
    enum State: String, Choice {
        case ready, waiting, inProgress, done, skipped
    }

    /// The contacts that a recycling makes ready again.
    enum Scope: String, Choice {
        case skipped, unreached, all
    }

    /// The lane of the contacts that any agent may preview. Other lanes are an owner's id, or empty.
    static let previewLane = "*"
    /// Ranks are a batch's position times this, plus or minus the position within the batch.
    private static let batchSpan = 1_000_000_000
    private static let promotionLimit = 5_000
    /// The reasons that a change of the contact or of the campaign can remove.
    private static let revisable: [AttemptResult] = [
        .filtered, .rule, .noAddress, .noRoute, .unknownTimeZone, .missingValue, .tooLong, .previewOnly, .outsideHours,
    ]

    let campaign: String

    func hasStarted(in database: some SQLExecutor) async throws -> Bool {
        try await !database.query("SELECT FROM campaign_cursors WHERE campaign = \(campaign)").isEmpty
    }

    /// Makes the next enrolment sort all contacts again, and look again at those that were left out.
    func reconsider(in database: some SQLExecutor) async throws {
        try await database.query(
            "INSERT INTO campaign_cursors VALUES (\(campaign), 0) ON CONFLICT (campaign) DO UPDATE SET position = 0")
    }

    func delete(in transaction: Transaction) async throws {
        for table in ["campaign_runs", "campaign_cursors", "campaign_contacts"] {
            try await transaction.query(
                "DELETE FROM \(raw: table) WHERE campaign = \(campaign)", timeout: ContactStore.bulkTime)
        }
    }

    /// Returns a condition that holds while the list has batches that the campaign has not taken.
    func isBehind(_ list: String) -> SQL {
        """
        EXISTS (SELECT FROM contact_batches
            WHERE list = \(list) AND position > (SELECT position FROM campaign_cursors WHERE campaign = \(campaign)))
        """
    }

    /// Takes the list's new and changed contacts.
    func enrol(_ stores: CampaignStores, list id: String) async throws {
        guard try await !stores.services.database.query("SELECT WHERE \(sql: isBehind(id))").isEmpty else { return }
        try await stores.services.database.transaction { transaction in
            let cursor = try await transaction.query(
                """
                SELECT position, (SELECT max(position) FROM contact_batches WHERE list = \(id)) AS newest
                FROM campaign_cursors WHERE campaign = \(campaign) FOR UPDATE
                """)
            // Without the cache, because a change of the order has just reset the cursor.
            guard let after: Int = try cursor.first?.get("position"),
                let newest: Int = try cursor[0].optional("newest"),
                let settings = try await stores.campaigns.document(campaign, in: transaction),
                let list = try await stores.lists.document(id, in: transaction)
            else { return }
            let order: [SQL] = settings.sort.map { order in
                let cell: SQL = "cells->>\(order.column)::text"
                let value: SQL =
                    list.names(of: .number).contains(order.column)
                    ? "CASE WHEN \(sql: cell) ~ '^-?[0-9]*[.]?[0-9]+$' THEN (\(sql: cell))::numeric END" : cell
                return "\(sql: value) \(raw: order.descending ? "DESC" : "") NULLS LAST"
            }
            let sortsAll = after == 0 || settings.sortsDynamically
            let isRevised: SQL =
                "is_changed AND state IN ('skipped', 'waiting') AND reason = ANY(\(Self.revisable.map(\.rawValue)))"
            let rank: SQL = "CASE WHEN new.rank < 0 OR \(sortsAll) THEN new.rank ELSE old.rank END"
            // Attempts in progress are left unlocked, so that their results need not wait.
            try await transaction.query(
                """
                WITH new AS (
                    SELECT contacts.id, position > \(after) AS is_changed,
                        row_number() OVER (ORDER BY \(sql: (order + ["contacts.id"]).joined(", ")))
                            + CASE WHEN is_first THEN -position
                            ELSE \(sortsAll ? 0 : newest) END * \(Self.batchSpan) AS rank,
                        coalesce(cells->>\(list.names(of: .owner).first)::text,
                            CASE WHEN cells->>\(list.names(of: .previewOnly).first)::text = 'yes'
                            THEN \(Self.previewLane) ELSE '' END) AS lane
                    FROM contact_batches JOIN contacts ON batch = contact_batches.id
                    WHERE contact_batches.list = \(id) AND position > \(sortsAll ? 0 : after)
                    AND position <= \(newest)),
                changed AS (
                    UPDATE campaign_contacts old
                    SET rank = \(sql: rank), lane = CASE WHEN is_changed THEN new.lane ELSE old.lane END,
                        state = CASE WHEN \(sql: isRevised) THEN 'ready' ELSE state END,
                        reason = CASE WHEN \(sql: isRevised) THEN NULL ELSE reason END
                    FROM new WHERE contact = new.id AND campaign = \(campaign) AND state <> 'inProgress'
                        AND (old.rank <> \(sql: rank) OR (is_changed AND old.lane <> new.lane) OR \(sql: isRevised)))
                INSERT INTO campaign_contacts (contact, campaign, rank, lane) SELECT id, \(campaign), rank, lane
                FROM new ON CONFLICT DO NOTHING
                """, timeout: ContactStore.bulkTime)
            try await transaction.query("UPDATE campaign_cursors SET position = \(newest) WHERE campaign = \(campaign)")
        }
    }

    /// Makes the waiting contacts ready whose time has come.
    func promote(now: Date, in database: Database) async throws {
        try await database.query(
            """
            UPDATE campaign_contacts SET state = 'ready', reason = NULL
            WHERE campaign = \(campaign) AND state = 'waiting' AND contact = ANY(ARRAY(
                SELECT contact FROM campaign_contacts
                WHERE campaign = \(campaign) AND state = 'waiting' AND due_at <= \(now)
                ORDER BY due_at, rank LIMIT \(Self.promotionLimit)))
            """)
    }

    /// Makes the contacts ready that callable times, routes or the list's time zone held back, as those
    /// may have changed.
    func releaseUnreachable(in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE campaign_contacts SET state = 'ready', reason = NULL
            WHERE campaign = \(campaign) AND state IN ('waiting', 'skipped')
                AND reason IN ('outsideHours', 'noRoute', 'unknownTimeZone')
            """, timeout: ContactStore.bulkTime)
    }

    func recycle(_ scope: Scope, in transaction: Transaction) async throws {
        let condition: SQL =
            switch scope {
            case .skipped: "state = 'skipped'"
            case .unreached: "reason IN ('attemptLimit', 'rejected')"
            case .all: "state <> 'inProgress'"
            }
        try await transaction.query(
            """
            UPDATE campaign_contacts
            SET state = 'ready', reason = NULL, history = CASE WHEN \(scope == .skipped) THEN history ELSE '[]' END
            WHERE campaign = \(campaign) AND \(sql: condition)
            """, timeout: ContactStore.bulkTime)
    }

    /// Returns the first ready contacts.
    /// - Parameter lanes: nil for all.
    func first(
        _ limit: Int, in lanes: [String]?, of plan: CampaignPlan, _ database: Database
    ) async throws -> [Candidate] {
        let ready: SQL =
            "SELECT contact, rank, history FROM campaign_contacts WHERE campaign = \(campaign) AND state = 'ready'"
        let parts: [SQL] =
            lanes?.map { "(\(sql: ready) AND lane = \($0) ORDER BY rank LIMIT \(limit))" } ?? [
                "(\(sql: ready) ORDER BY rank LIMIT \(limit))"
            ]
        return try await database.query(
            """
            SELECT contact_rows.*, to_json(addresses) AS known, history
            FROM (\(sql: parts.joined(" UNION ALL "))) AS next
            JOIN contact_rows ON id = contact ORDER BY rank LIMIT \(limit)
            """
        ).map { try Candidate($0, plan) }
    }

    func candidate(_ contact: Int?, of plan: CampaignPlan, in database: some SQLExecutor) async throws -> Candidate? {
        try await database.query(
            """
            SELECT contact_rows.*, to_json(addresses) AS known, history FROM campaign_contacts
            JOIN contact_rows ON id = contact
            WHERE campaign = \(campaign) AND contact = \(contact)
            """
        ).first.map { try Candidate($0, plan) }
    }

    /// Returns the contact of an attempt, or only its address if it was deleted, so that opt-outs still apply.
    func subject(of attempt: Attempt, _ plan: CampaignPlan, in database: some SQLExecutor) async throws -> Candidate {
        var deleted = Candidate(addresses: [attempt.address].compactMap(\.self))
        deleted.list = plan.list
        return try await candidate(attempt.contact, of: plan, in: database) ?? deleted
    }

    /// Stores verdicts for the contacts that are still in this state, and returns those contacts. Ready ones that are
    /// being sorted are left out.
    @discardableResult
    func apply(
        _ verdicts: [(candidate: Candidate, verdict: Gate.Verdict)], from state: State, in transaction: Transaction
    ) async throws -> Set<Int> {
        let rows: [JSONValue] = verdicts.map { candidate, verdict in
            var fields: [String: String?] = ["contact": "\(candidate.contact)", "tried": "\(candidate.history.count)"]
            switch verdict {
            case .attempt: fields["state"] = State.inProgress.rawValue
            case .preview(let owner):
                fields["state"] = State.ready.rawValue
                fields["lane"] = owner ?? Self.previewLane
            case .wait(let time, let reason, let detail):
                fields["state"] = State.waiting.rawValue
                fields["reason"] = reason.rawValue
                fields["detail"] = detail
                fields["due_at"] = time.sqlText
            case .skip(let reason, let detail):
                fields["state"] = (reason == .attemptLimit ? State.done : .skipped).rawValue
                fields["reason"] = reason.rawValue
                fields["detail"] = detail
            }
            return .object(fields.compactMap { name, text in text.map { .init(name, .text($0)) } })
        }
        let changed = try await transaction.query(
            """
            UPDATE campaign_contacts old
            SET state = new.state, reason = new.reason, detail = new.detail, due_at = new.due_at,
                lane = coalesce(new.lane, old.lane)
            FROM json_to_recordset(\(JSONValue.list(rows).encodedText))
                AS new (contact bigint, tried integer, state text, reason text, detail text, due_at timestamptz,
                lane text)
            WHERE old.contact = new.contact AND old.contact = ANY(ARRAY(
                    SELECT contact FROM campaign_contacts
                    WHERE campaign = \(campaign)
                    AND contact = ANY(\(verdicts.map { "\($0.candidate.contact)" })::bigint[])
                    FOR UPDATE \(raw: state == .ready ? "SKIP LOCKED" : "")))
                AND campaign = \(campaign) AND old.state = \(state.rawValue) AND jsonb_array_length(history) = tried
            RETURNING old.contact
            """)
        return Set(try changed.map { try $0.get("contact") })
    }
}

extension Candidate {
    private struct Stored: Decodable {
        let id: Int
        let cells: [String: String]
        /// The addresses that were checked when the contact was saved.
        let known: [String]
        let isCallable: Bool
        let lastResult: String?
        let lastCode: String?
    }

    fileprivate init(_ row: Row, _ plan: CampaignPlan) throws {
        let stored = try row.decode(Stored.self)
        let cells = stored.cells
        var seen: Set<String> = []
        // A column that has become a phone column later holds unchecked text.
        self.init(
            addresses: plan.campaign.addressColumns(of: plan.list).compactMap { cells[$0] }.filter {
                stored.known.contains($0) && seen.insert($0).inserted
            })
        contact = stored.id
        values = cells
        list = plan.list
        isCallable = stored.isCallable
        history = try row.decode("history")
        lastResult = stored.lastResult
        lastCode = stored.lastCode
        timeZone = plan.list.names(of: .timeZone).first.flatMap { cells[$0] }.flatMap {
            TimeZone.isName($0) ? $0 : nil
        }
    }
}
