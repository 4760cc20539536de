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
        case skipped, unreached, unknown, all
    }

    /// The lane of the contacts that any agent may preview. Other lanes are an owner's id, or empty.
    static let previewLane = "*"
    private static let promotionLimit = 5_000
    /// The number of a contact's attempts; null if its history is damaged.
    static let attemptCount: SQL = "CASE WHEN jsonb_typeof(history) = 'array' THEN jsonb_array_length(history) END"

    let campaign: String

    func hasStarted(in database: some SQLExecutor) async throws -> Bool {
        try await !database.query("SELECT FROM campaign_cursors WHERE campaign = \(campaign)").isEmpty
    }

    /// Makes the next enrolment sort all contacts again, and look again at those that were left out.
    func reconsider(in database: some SQLExecutor) async throws {
        try await database.query(
            """
            INSERT INTO campaign_cursors VALUES (\(campaign), 0)
            ON CONFLICT (campaign) DO UPDATE SET position = 0, head = 0
            """)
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

    /// Makes the contacts ready that callable times, routes, the list's time zone or a consent held back, as those
    /// may have changed.
    func releaseUnreachable(in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE campaign_contacts SET state = 'ready', reason = NULL
            WHERE campaign = \(campaign) AND state IN ('waiting', 'skipped')
                AND reason IN ('outsideHours', 'noRoute', 'unknownTimeZone', 'noConsent')
            """, timeout: ContactStore.bulkTime)
    }

    /// Makes the contacts ready that were skipped without a consent, and have one of these addresses.
    /// - Parameter addresses: a query with the column `address`.
    func releaseConsenting(_ addresses: SQL, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE campaign_contacts SET state = 'ready', reason = NULL
            WHERE campaign = \(campaign) AND state = 'skipped' AND reason = 'noConsent' AND contact = ANY(ARRAY(
                SELECT contacts.id FROM (\(sql: addresses)) AS given JOIN contacts ON addresses && ARRAY[given.address]))
            """, timeout: ContactStore.bulkTime)
    }

    func recycle(_ scope: Scope, now: Date, in transaction: Transaction) async throws {
        if scope == .all {
            try await transaction.query(
                "UPDATE campaign_cursors SET round_began = \(now) WHERE campaign = \(campaign)",
                timeout: ContactStore.bulkTime)
        }
        let condition: SQL =
            switch scope {
            case .skipped: "state = 'skipped'"
            case .unreached: "reason IN ('attemptLimit', 'rejected')"
            case .unknown: "state = 'done' AND reason = 'unknown'"
            case .all: "state <> 'inProgress'"
            }
        let history: SQL =
            switch scope {
            case .skipped: "history"
            case .unknown: "CASE WHEN \(sql: Self.attemptCount) > 0 THEN history - (-1) ELSE history END"
            case .unreached, .all: "'[]'"
            }
        try await transaction.query(
            """
            UPDATE campaign_contacts
            SET state = 'ready', reason = NULL, history = \(sql: history)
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
        let rows = try await database.query(
            """
            SELECT contact_rows.*, to_json(addresses) AS known, history
            FROM (\(sql: parts.joined(" UNION ALL "))) AS next
            JOIN contact_rows ON id = contact ORDER BY rank LIMIT \(limit)
            """)
        return try await readable(rows, plan, in: database)
    }

    func candidate(_ contact: Int?, of plan: CampaignPlan, in database: some SQLExecutor) async throws -> Candidate? {
        let rows = try await database.query(
            """
            SELECT contact_rows.*, to_json(addresses) AS known, history FROM campaign_contacts
            JOIN contact_rows ON id = contact
            WHERE campaign = \(campaign) AND contact = \(contact)
            """)
        return try await readable(rows, plan, in: database).first
    }

    /// Marks each unreadable contact as skipped, so that it holds up neither the others nor the campaign's end.
    private func readable(
        _ rows: [Row], _ plan: CampaignPlan, in database: some SQLExecutor
    ) async throws -> [Candidate] {
        var candidates: [Candidate] = []
        for row in rows {
            do { candidates.append(try Candidate(row, plan)) } catch {
                let contact: Int = try row.get("id")
                try await database.query(
                    """
                    UPDATE campaign_contacts SET state = 'skipped', reason = \(AttemptResult.failed.rawValue),
                        detail = \("The stored contact cannot be read. \(UnreadableData(error))".storable(500))
                    WHERE campaign = \(campaign) AND contact = (
                        SELECT contact FROM campaign_contacts
                        WHERE campaign = \(campaign) AND contact = \(contact) AND state <> 'done'
                        FOR UPDATE SKIP LOCKED)
                    """)
            }
        }
        return candidates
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
        let hasNewReason = verdicts.contains {
            if case .wait(_, .possibleOptOut, _) = $0.verdict { true } else { false }
        }
        let omitsNewReason = hasNewReason ? try await PreviousRelease.isRunning(transaction) : false
        let rows: [JSONValue] = verdicts.map { candidate, verdict in
            var fields: [String: String?] = ["contact": "\(candidate.contact)", "tried": "\(candidate.history.count)"]
            switch verdict {
            case .attempt: fields["state"] = State.inProgress.rawValue
            case .preview(let owner):
                fields["state"] = State.ready.rawValue
                fields["lane"] = owner ?? Self.previewLane
            case .wait(let time, let reason, let detail):
                fields["state"] = State.waiting.rawValue
                if reason != .possibleOptOut || !omitsNewReason { fields["reason"] = reason.rawValue }
                fields["detail"] = detail
                fields["due_at"] = time.sqlText
            case .skip(let reason, let detail):
                fields["state"] = (reason == .attemptLimit ? State.done : .skipped).rawValue
                fields["reason"] = reason.rawValue
                fields["detail"] = detail
            }
            return .object(fields.compactMap { name, text in text.map { .init(name, .text($0)) } })
        }
        // With a plain equality, a planner without statistics of the campaign reads all its ready contacts.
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
                AND (campaign, old.state) IS NOT DISTINCT FROM (\(campaign)::text, \(state.rawValue)::text)
                AND \(sql: Self.attemptCount) = tried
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
            // A column whose type was changed can hold any text. The gate reports a zone that it does not know.
            $0 == "UTC" || $0.contains("/") ? $0 : nil
        }
    }
}
