import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// The texts in which an erasure has found its customer, until an officer decides. It stores positions, and no text.
struct MentionStore {
    struct Match: Sendable {
        let erasure: String
        let text: SearchedText
        let offset: Int
    }

    struct ErasureMention: APIModel {
        static let rules = [
            "item": FieldRule(note: "The id of the document, message, conversation or task."),
            "excerpt": FieldRule(note: "The text around a match. Absent if the text has changed since the search."),
        ]

        let id: String
        let erasure: String
        let kind: MentionKind
        let item: String
        let title: String
        let excerpt: String?
        let foundAt: Date
    }

    private struct Entry: Decodable {
        let id: Int
        let erasure: String
        let kind: MentionKind
        let item: String
        let digest: String
        let position: Int
        let foundAt: Date
    }

    static let schema = """
        CREATE TABLE erasure_mentions (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, erasure text NOT NULL, kind text NOT NULL,
            item text NOT NULL, digest text NOT NULL, position integer NOT NULL, found_at timestamptz NOT NULL,
            UNIQUE (kind, item, erasure)
        )
        """
    private static let alertKey = "erasure/mentions"
    /// The bytes of an excerpt before and after the start of its match.
    private static let excerptBytes = (before: 80, after: 140)

    let services: Services

    func add(_ matches: [Match], of kind: MentionKind, in transaction: Transaction) async throws {
        guard !matches.isEmpty else { return }
        try await transaction.lock(Self.alertKey)
        for match in matches {
            try await Revocable.mention.note(
                after: """
                    INSERT INTO erasure_mentions (erasure, kind, item, digest, position, found_at)
                    VALUES (\(match.erasure), \(kind), \(match.text.item), \(match.text.digest), \(match.offset),
                        \(services.now))
                    ON CONFLICT DO NOTHING RETURNING \(sql: Revocable.mentionKey) AS key
                    """, services.hub, in: transaction)
        }
        try await announce(matches.count, in: transaction)
    }

    func announce(_ count: Int, in transaction: Transaction) async throws {
        try await AlertInbox(services).count(count, under: Self.alertKey, in: transaction) { _ in
            Alert(
                key: Self.alertKey, severity: .warning, title: "An erased customer is still mentioned",
                detail: "Documents, messages or tasks contain the customer's address or number. Erase or keep each.",
                link: "/customers/mentions", audience: .permission(.exportCustomers, division: nil))
        }
    }

    /// Drops the entries whose items have been deleted since.
    func page(of erasure: String?, after cursor: Int, limit: Int) async throws -> ItemList<ErasureMention> {
        var mentions: [ErasureMention] = []
        var cursor = cursor
        while mentions.count <= limit {
            let entries: [Entry] = try await services.database.query(
                """
                SELECT * FROM erasure_mentions WHERE id > \(cursor) AND (\(erasure == nil) OR erasure = \(erasure))
                ORDER BY id LIMIT \(limit + 1 - mentions.count)
                """
            ).decode()
            guard let last = entries.last else { break }
            cursor = last.id
            for entry in entries {
                if let mention = try await mention(entry) { mentions.append(mention) }
            }
        }
        return ItemList(mentions, limit: limit, cursor: \.id)
    }

    /// Does nothing if the entry is already settled.
    func settle(_ id: Int, erasing: Bool, by officer: Principal) async throws {
        let rows = try await services.database.query("SELECT * FROM erasure_mentions WHERE id = \(id)")
        guard let entry = try rows.first?.decode(Entry.self) else { return }
        if erasing { try await services.mentionSource(entry.kind)?.erase(entry.item, by: officer) }
        try await services.database.transaction { transaction in
            try await remove(entry, fromAllErasures: erasing, in: transaction)
            try await AuditLog.record(
                kind: "erasure-mentions", id: entry.erasure, before: nil,
                after: [
                    "command": erasing ? "erase" : "keep", "kind": .text(entry.kind.rawValue),
                    "item": .text(entry.item),
                ], by: officer, at: services.now, in: transaction)
        }
    }

    private func mention(_ entry: Entry) async throws -> ErasureMention? {
        guard let text = try await services.mentionSource(entry.kind)?.text(of: entry.item) else {
            try await services.database.transaction { try await remove(entry, fromAllErasures: true, in: $0) }
            return nil
        }
        return ErasureMention(
            id: "\(entry.id)", erasure: entry.erasure, kind: entry.kind, item: entry.item, title: text.title,
            excerpt: text.digest == entry.digest ? Self.excerpt(of: text.text, at: entry.position) : nil,
            foundAt: entry.foundAt)
    }

    private func remove(_ entry: Entry, fromAllErasures: Bool, in transaction: Transaction) async throws {
        try await transaction.lock(Self.alertKey)
        try await Revocable.mention.note(
            after: """
                DELETE FROM erasure_mentions
                WHERE kind = \(entry.kind) AND item = \(entry.item) AND (\(fromAllErasures) OR id = \(entry.id))
                RETURNING \(sql: Revocable.mentionKey) AS key
                """, services.hub, in: transaction)
        if try await transaction.query("SELECT FROM erasure_mentions LIMIT 1").isEmpty {
            try await AlertInbox(services).resolve(Self.alertKey, in: transaction)
        }
    }

    private static func excerpt(of text: String, at offset: Int) -> String {
        let start = max(0, offset - excerptBytes.before)
        let end = offset + excerptBytes.after
        // The cuts can split a character.
        let words = String(decoding: text.utf8.prefix(end).dropFirst(start), as: UTF8.self)
            .split { $0.isWhitespace || $0 == "\u{FFFD}" }
        return (start > 0 ? "…" : "") + words.joined(separator: " ") + (end < text.utf8.count ? "…" : "")
    }
}
