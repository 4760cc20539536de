import AppCore
import Database
import Foundation

/// A campaign reaches a person once, however many of its contacts stand for that person.
extension Gate {
    enum Duplicates: Sendable {
        case allowed, skipped
        /// A campaign that never ends gets a person's later matters too. It skips a contact only for attempts since the
        /// day before that contact was saved.
        case skippedForADay
    }

    private static let twinPause: TimeInterval = 3

    static func waitingForTwin(_ now: Date) -> Verdict {
        .wait(until: now + twinPause, .inProgress, "Another contact of the same person is being tried.")
    }

    /// Returns a verdict, under its `blockKey`, for each new contact whose person the campaign has tried or is trying.
    /// - Parameter isLastCheck: only placed attempts count then, so that two open ones do not wait for each other.
    func duplicates(
        among candidates: [Candidate], isLastCheck: Bool, now: Date, in database: any SQLExecutor
    ) async throws -> [String: Verdict] {
        guard let campaign, duplicates != .allowed else { return [:] }
        let pairs = candidates.filter(\.history.isEmpty).flatMap { candidate in
            candidate.personKeys.map { (contact: "\(candidate.contact)", key: $0) }
        }
        guard !pairs.isEmpty else { return [:] }
        // OFFSET makes the planner look each person up, instead of reading all of the campaign's attempts.
        let rows = try await database.query(
            """
            SELECT given.contact, bool_or(other.is_placed) AS is_placed
            FROM unnest(\(pairs.map(\.contact))::bigint[], \(pairs.map(\.key))::text[],
                \(pairs.map(\.key.digest))::text[]) AS given (contact, address, digest), LATERAL (
                SELECT * FROM campaign_attempts WHERE campaign_attempts.address = given.address
                UNION ALL SELECT campaign_attempts.* FROM attempt_marks JOIN campaign_attempts ON id = attempt
                WHERE key = given.digest COLLATE "C" OFFSET 0) AS other
            WHERE other.campaign = \(campaign) AND other.contact IS DISTINCT FROM given.contact
                AND (other.is_placed OR (other.ended_at IS NULL AND NOT \(isLastCheck)))
                AND NOT \(raw: AttemptResult.sql([.badNumber, .rejected]))
                AND other.began >= coalesce(
                    (SELECT round_began FROM campaign_cursors WHERE campaign = \(campaign)), '-infinity')
                AND (\(duplicates == .skipped) OR other.began > (
                    SELECT coalesce(saved_at, \(now)) - interval '24 hours' FROM contacts WHERE id = given.contact))
            GROUP BY given.contact
            """)
        guard !rows.isEmpty else { return [:] }
        let reason: AttemptResult = try await isUpgrading() ? .filtered : .duplicate
        var verdicts: [String: Verdict] = [:]
        for row in rows {
            verdicts[Candidate.blockKey(of: try row.get("contact"))] =
                try row.get("is_placed")
                ? .skip(reason, "The campaign has tried this person as another contact.") : Self.waitingForTwin(now)
        }
        return verdicts
    }
}

extension Candidate {
    /// Its addresses on this channel, and its person id. An address of another channel is often a shared stand-in.
    var personKeys: [String] { addresses + [person].compactMap(\.self) }

    /// Returns the key of a verdict that concerns a contact and not its addresses.
    static func blockKey(of contact: Int) -> String { "contact:\(contact)" }
}
