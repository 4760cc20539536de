import AppCore
import DataActions
import Database
import Foundation
import JSONDocuments

/// The answers of one list's provider. They are the evidence, and the cache that all instances share.
struct ProviderCheckStore {
    static let schema = """
        CREATE TABLE do_not_contact_checks (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            list text NOT NULL,
            division text,
            settings text NOT NULL,
            address text NOT NULL,
            channel text NOT NULL,
            outcome text NOT NULL,
            reason text,
            retry_at timestamptz,
            time timestamptz NOT NULL,
            valid_until timestamptz NOT NULL,
            provider text NOT NULL,
            asked_by text NOT NULL,
            response text
        );
        CREATE INDEX ON do_not_contact_checks (address);
        CREATE INDEX ON do_not_contact_checks (list, id);
        CREATE INDEX ON do_not_contact_checks (time);
        """

    let id: String
    let list: DoNotContactList
    let services: Services

    /// Returns the latest answer for each address that has one which is still valid.
    func valid(for addresses: [String], _ question: DoNotContactProviders.Question) async throws -> [ProviderCheck] {
        let settings = try await settings(question)
        return try await services.database.query(
            """
            SELECT * FROM (
                SELECT DISTINCT ON (address) * FROM do_not_contact_checks
                WHERE address = ANY(\(addresses)) AND settings = \(settings) ORDER BY address, id DESC) AS latest
            WHERE valid_until > \(services.now)
            """
        ).decode(ProviderCheck.self)
    }

    func add(
        _ answers: [String: ProviderAnswer], to question: DoNotContactProviders.Question
    ) async throws -> [ProviderCheck] {
        let now = services.now
        let rows: [JSONValue] = answers.sorted { $0.key < $1.key }.map { address, answer in
            let end = min(
                answer.endsAt ?? .distantFuture, answer.outcome == .unclear ? .distantFuture : now + list.cacheTime)
            let fields: [String: String?] = [
                "address": address, "outcome": answer.outcome.rawValue, "reason": answer.reason?.storable(200),
                "retry_at": answer.retryAt?.sqlText, "valid_until": max(end, now).sqlText,
                "response": answer.response?.storable(4_000),
            ]
            return .object(fields.compactMap { name, text in text.map { .init(name, .text($0)) } })
        }
        let settings = try await settings(question)
        let columns: SQL = "address, outcome, reason, retry_at, valid_until, response"
        return try await services.database.query(
            """
            INSERT INTO do_not_contact_checks (\(sql: columns), list, division, settings, channel, time, provider, asked_by)
            SELECT \(sql: columns), \(id), \(list.division), \(settings), \(question.channel.rawValue), \(now),
                \(list.providerName), \(question.asker)
            FROM json_populate_recordset(NULL::do_not_contact_checks, \(JSONValue.list(rows).encodedText)) RETURNING *
            """
        ).decode(ProviderCheck.self)
    }

    /// Returns the newest checks first.
    /// - Parameter divisions: leaves out the checks from when the list was in another one; nil for all.
    func rows(
        matching search: ContactSearch?, in divisions: [String]?, before cursor: Int, limit: Int
    ) async throws -> [Row] {
        var terms: [SQL] = ["list = \(id) AND id < \(cursor)"]
        if let divisions { terms.append("division = ANY(\(divisions))") }
        switch search {
        case nil: break
        case .addresses(let addresses): terms.append("address = ANY(\(addresses))")
        case .text(let text): terms.append("address ILIKE \(SQL.containing(text))")
        }
        return try await services.database.query(
            "SELECT * FROM do_not_contact_checks WHERE \(sql: terms.joined(" AND ")) ORDER BY id DESC LIMIT \(limit)")
    }

    /// Identifies everything that an answer depends on, so that a changed list or data action reuses none.
    private func settings(_ question: DoNotContactProviders.Question) async throws -> String {
        var action = list.providerAction
        if let id = action { action = try await DataActionRunner(services).definition(of: id, from: list.division) }
        let scrub = list.dncScrub.map {
            "\($0.project ?? "")/\($0.campaign ?? "") \([$0.allowsWireless, $0.ignoresCallingHours, $0.allowsOtherCountries])"
        }
        let parts = [
            id, list.serviceURL, action, scrub, "\(list.cacheTime)", question.channel.rawValue,
            "\(question.isManual)",
        ]
        return parts.map { $0 ?? "" }.joined(separator: "\0").digest
    }
}
