import Database
import Foundation
import TandemSDK

/// Lists the data that a missed erasure may cover, until its event arrives or an officer decides.
///
/// `is_erased` is false if the cluster lacks the conversation, which retention also causes. Data that arrives after
/// `noted_at` is certainly not covered.
package struct DoubtfulErasures: Sendable {
    struct DoubtfulData: APIModel {
        static let rules = [
            "kind": FieldRule(note: "The kind of data under the address, or conversation for its own notes and files."),
            "firstAt": FieldRule(note: "When the oldest of it arrived, if that is known."),
        ]

        let kind: String
        let address: String?
        let firstAt: Date?
        let lastAt: Date?
    }

    struct DoubtfulErasure: APIModel {
        static let rules = [
            "isErased": FieldRule(note: "True: only the time is unknown. False: retention may have deleted it instead.")
        ]

        let conversation: String
        let isErased: Bool
        let data: [DoubtfulData]
    }

    private struct Entry: Decodable {
        let conversation: String
        let kind: String
        let address: String
        let notedAt: Date
    }

    static let schema = """
        CREATE TABLE doubtful_erasures (
            conversation text, kind text, address text, is_erased boolean NOT NULL, noted_at timestamptz NOT NULL,
            first_at timestamptz, last_at timestamptz, PRIMARY KEY (conversation, kind, address));
        CREATE INDEX ON doubtful_erasures (regexp_replace(address, '^.*:', ''));
        """
    /// The kind of the entry that stands for a conversation's own rows.
    private static let ownKind = "conversation"
    package static let advice =
        "Compare GET /doubtful-erasures with your erasure requests, and erase or keep the data with "
        + "POST /doubtful-erasures/settle."

    private let services: Services

    package init(services: Services) { self.services = services }

    var check: HealthCheck {
        HealthCheck("doubtful-erasures", "Doubtful erasures", group: .storage, advice: Self.advice) {
            try await summary().map { [HealthReading(.warning, $0)] } ?? []
        }
    }

    /// Returns nil if the list is empty.
    package func summary() async throws -> String? {
        let rows = try await services.database.query("SELECT count(DISTINCT conversation) FROM doubtful_erasures")
        let count: Int = try rows[0].get("count")
        return count == 0 ? nil : "Conversations with data that a missed erasure may cover: \(count)."
    }

    /// Lists what is stored under the conversation's addresses, and had arrived by this time.
    func add(addressesOf id: String, isErased: Bool, at time: Date, in transaction: Transaction) async throws {
        for data in services.conversationAddressData {
            for address in Set(try await data.addresses(of: id, in: transaction)) {
                try await transaction.query(
                    """
                    INSERT INTO doubtful_erasures
                    SELECT \(id), \(data.kind), \(address), \(isErased), \(time), min, max
                    FROM (\(sql: Self.period(of: data, under: address, until: time))) AS period ON CONFLICT DO NOTHING
                    """)
            }
        }
    }

    /// Lists conversations that still have their rows, although the cluster lacks them.
    func add(missing ids: [String], in transaction: Transaction) async throws {
        let now = services.now
        let added = try await transaction.query(
            """
            INSERT INTO doubtful_erasures SELECT unnest(\(ids)::text[]), \(Self.ownKind), '', false, \(now)
            ON CONFLICT DO NOTHING RETURNING conversation
            """)
        for row in added {
            try await add(addressesOf: row.get("conversation"), isErased: false, at: now, in: transaction)
        }
    }

    /// Removes the conversations that were listed as missing, once the cluster has them or reports their expiry.
    /// - Parameter times: of the creation or expiry. One after the listing belongs to a new conversation with that id.
    func remove(missing times: [(id: String, time: Date)], in database: some SQLExecutor) async throws {
        guard !times.isEmpty else { return }
        try await database.query(
            """
            DELETE FROM doubtful_erasures
            USING unnest(\(times.map(\.id))::text[], \(times.map(\.time.sqlText))::timestamptz[]) AS known (id, time)
            WHERE conversation = id AND time <= noted_at AND NOT is_erased
            """)
    }

    /// Removes a conversation from the list, and erases the listed data that had arrived by this time.
    /// - Returns: when it was listed, or nil if it was not.
    @discardableResult
    func settle(_ id: String, erasingUntil time: Date?, in transaction: Transaction) async throws -> Date? {
        let entries: [Entry] = try await transaction.query(
            "DELETE FROM doubtful_erasures WHERE conversation = \(id) RETURNING *"
        ).decode()
        for entry in entries {
            guard let time, let data = data(of: entry) else { continue }
            try await data.erase(address: entry.address, receivedBy: min(time, entry.notedAt), in: transaction)
        }
        try await refresh(entries.map(\.address), in: transaction)
        return entries.map(\.notedAt).min()
    }

    /// Updates the entries of these addresses after an erasure, so that no address outlives its data here.
    func refresh(_ addresses: [String], in transaction: Transaction) async throws {
        // An address occurs with and without its channel.
        let bare = addresses.compactMap { $0.split(separator: ":").last.map(String.init) }
        guard !bare.isEmpty else { return }
        let entries: [Entry] = try await transaction.query(
            "SELECT * FROM doubtful_erasures WHERE regexp_replace(address, '^.*:', '') = ANY(\(bare))"
        ).decode()
        for entry in entries {
            guard let data = data(of: entry) else { continue }
            let key: SQL =
                "conversation = \(entry.conversation) AND kind = \(entry.kind) AND address = \(entry.address)"
            let updated = try await transaction.query(
                """
                UPDATE doubtful_erasures SET first_at = min, last_at = max
                FROM (\(sql: Self.period(of: data, under: entry.address, until: entry.notedAt))) AS period
                WHERE \(sql: key) RETURNING kind
                """)
            if updated.isEmpty { try await transaction.query("DELETE FROM doubtful_erasures WHERE \(sql: key)") }
        }
    }

    /// An erased conversation names no customer, so it can belong to any erasure that had begun when it was listed.
    func delay(_ erasure: AwaitedErasure) async throws -> Bool {
        try await !services.database.query(
            "SELECT FROM doubtful_erasures WHERE is_erased AND noted_at >= \(erasure.createdAt) LIMIT 1"
        ).isEmpty
    }

    func page(after cursor: String, limit: Int, in database: some SQLExecutor) async throws -> [DoubtfulErasure] {
        let rows = try await database.query(
            """
            SELECT conversation, is_erased, kind, nullif(address, '') AS address, first_at, last_at
            FROM doubtful_erasures WHERE conversation IN (
                SELECT DISTINCT conversation FROM doubtful_erasures WHERE conversation > \(cursor)
                ORDER BY 1 LIMIT \(limit))
            ORDER BY conversation, kind, address
            """)
        var items: [DoubtfulErasure] = []
        for row in rows {
            let id: String = try row.get("conversation")
            let earlier = items.last?.conversation == id ? items.removeLast().data : []
            let data = earlier + [try row.decode(DoubtfulData.self)]
            items.append(DoubtfulErasure(conversation: id, isErased: try row.get("is_erased"), data: data))
        }
        return items
    }

    private func data(of entry: Entry) -> (any ConversationAddressData)? {
        services.conversationAddressData.first { $0.kind == entry.kind }
    }

    /// Returns a query with the columns `min` and `max`, which has no row if nothing is stored.
    private static func period(of data: any ConversationAddressData, under address: String, until time: Date) -> SQL {
        """
        SELECT min(time), max(time) FROM (\(sql: data.arrivals(under: address))) AS arrivals
        WHERE (time > \(time)) IS NOT TRUE HAVING count(*) > 0
        """
    }
}
