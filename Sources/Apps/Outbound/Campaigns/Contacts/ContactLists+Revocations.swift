import AppCore
import Database
import Foundation

extension ContactLists: RevocationSource {
    package static let revocables = [Revocable.doNotContact, .doNotContactImport]
}

extension Revocable {
    /// The key is `list id`. A deletion only cancels an addition of the lost period, so a restore removes no entry.
    static let doNotContact = Revocable(
        "do-not-contact", state: "SELECT to_jsonb(entry) - 'address' - 'id' - 'list' \(sql: notedEntry)",
        address: "SELECT entry.address \(sql: notedEntry)",
        history: """
            SELECT list || ' ' || id AS key, time FROM do_not_contact
            WHERE NOT starts_with(source, \(ImportNotes.sourcePrefix))
            UNION ALL (SELECT list || ' ' || id, time FROM do_not_contact
                WHERE starts_with(source, \(ImportNotes.sourcePrefix)) ORDER BY time DESC LIMIT \(ImportNotes.limit))
            """
    ) { lost, _, transaction in
        try await transaction.mend(
            "Do-not-contact entries",
            with: """
                INSERT INTO do_not_contact AS old (id, list, address, expires_at, source, time)
                SELECT split_part(key, ' ', 2), list.id, lost.address, entry.expires_at, entry.source, entry.time
                FROM (\(sql: lost)) AS lost
                JOIN configuration list ON kind = \(DoNotContactList.info.path) AND list.id = split_part(key, ' ', 1),
                    jsonb_populate_record(NULL::do_not_contact, state) AS entry WHERE state IS NOT NULL
                ON CONFLICT (id, list) DO UPDATE
                SET expires_at = excluded.expires_at, source = excluded.source, time = excluded.time
                WHERE old.expires_at < coalesce(excluded.expires_at, 'infinity')
                """)
    }

    /// Names the lists whose lost imports have entries without a note. ``ImportNotes`` has the form of the key.
    static let doNotContactImport = Revocable("do-not-contact-import") { lost, services, transaction in
        let oldest = Int((services.now - ImportNotes.period).timeIntervalSince1970)
        var lists: Set<String> = []
        for row in try await transaction.query(lost) {
            let parts = try row.get("key", as: String.self).split(separator: " ").map(String.init)
            if parts.count == 3, parts[2] == "part" || Int(parts[1]) ?? 0 < oldest { lists.insert(parts[0]) }
        }
        return lists.sorted().map { list in
            RepairFinding(
                .needsAttention,
                "The do-not-contact list \(list) lacks entries of a lost import. Import its files again.")
        }
    }

    private static let notedEntry: SQL = """
        FROM do_not_contact AS entry WHERE id = split_part(noted.key, ' ', 2) AND list = split_part(noted.key, ' ', 1)
        """
}
