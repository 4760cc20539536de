import AppCore
import Database
import Foundation
import MessageStore

/// The opt-ins and opt-outs of the whole product. The opt-outs are the suppression list.
///
/// A row is keyed by a hash of channel and address, so an opt-out still applies after an erasure has
/// removed the address.
package struct Consents: Sendable {
    package enum State: String, Choice {
        case optedIn, optedOut
    }

    struct Filter {
        let channel: String?
        let state: State?
        /// A part of the address.
        let text: String
        /// Entries that match even without the text, such as those whose address was erased.
        let ids: [String]
    }

    /// Its signals are about opt-outs of calls: `added` with the entry's `id`, and `removed`.
    package static let callTopic = "call-opt-outs"
    /// A query with the columns `id` and `time`.
    package static let callOptOuts: SQL = "SELECT id, time FROM consents WHERE channel = 'voice' AND state <> 'optedIn'"

    private let services: Services
    private let database: any SQLExecutor

    package init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    package static func id(of address: String, on channel: String) -> String { "\(channel) \(address)".digest }

    /// - Parameter address: normalized by ``ChannelAccount/normalized(_:)``.
    package func state(of address: String, on channel: String) async throws -> State? {
        let id = Self.id(of: try await self.address(behind: address, on: channel), on: channel)
        return try await database.query("SELECT state FROM consents WHERE id = \(id)")
            .first?.decode("state", as: State.self)
    }

    /// Merges the entry of an alias into that of its address. The later one applies.
    func move(from alias: String, to address: String, on channel: String) async throws {
        guard let moved = try await entry(Self.id(of: alias, on: channel)) else { return }
        let other = try await entry(Self.id(of: address, on: channel))
        if other.map({ $0.time < moved.time }) ?? true {
            try await set(moved.state, for: address, on: channel, source: moved.source)
        }
        _ = try await delete(moved.id)
    }

    private func address(behind given: String, on channel: String) async throws -> String {
        try await SenderAlias.addresses(behind: [given], on: channel, database)[given] ?? given
    }

    func list(_ filter: Filter, after cursor: String, limit: Int) async throws -> ItemList<ChannelConsent> {
        let rows = try await database.query(
            """
            SELECT * FROM consents
            WHERE id > \(cursor) AND channel = coalesce(\(filter.channel), channel)
              AND state = coalesce(\(filter.state?.rawValue), state)
              AND (coalesce(address, '') ILIKE \(SQL.containing(filter.text)) OR id = ANY(\(filter.ids)))
            ORDER BY id LIMIT \(limit + 1)
            """
        )
        return try ItemList(rows: rows, limit: limit, services)
    }

    func entry(_ id: String) async throws -> ChannelConsent? {
        try await database.query("SELECT * FROM consents WHERE id = \(id)").first?.decode()
    }

    /// Records a lost opt-out again, unless the list has it or a later change. Returns whether it was missing.
    /// One that ``Revocations`` have brought back gets its address.
    @discardableResult
    func restoreOptOut(of address: String, on channel: String, source: String, at time: Date) async throws -> Bool {
        let rows = try await database.query(
            """
            INSERT INTO consents
            VALUES (\(Self.id(of: address, on: channel)), \(channel), \(address), 'optedOut', \(source), \(time))
            ON CONFLICT (id) DO UPDATE
            SET address = excluded.address, state = excluded.state, time = greatest(consents.time, excluded.time),
                source = CASE WHEN consents.state = excluded.state THEN consents.source ELSE excluded.source END
            WHERE CASE WHEN consents.state = excluded.state THEN consents.address IS NULL
                ELSE consents.time <= excluded.time END RETURNING id
            """)
        guard let row = rows.first else { return false }
        try await Revocable.optOut.note([row.get("id")], services.hub, in: database)
        try await announceChange(for: address, on: channel)
        try await announceToCalls(row.get("id"), on: channel, isOptedOut: true)
        return true
    }

    /// Returns whether the entry existed.
    func delete(_ id: String) async throws -> Bool {
        guard let entry = try await entry(id) else { return false }
        try await database.query("DELETE FROM consents WHERE id = \(id)")
        try await Revocable.optOut.note([id], services.hub, in: database)
        try await announceChange(for: entry.address, on: entry.channel)
        try await announceToCalls(id, on: entry.channel, isOptedOut: false)
        return true
    }

    /// Returns those of the addresses that have opted out. A state that this release does not know counts as such.
    package func optedOut(among addresses: [String], on channel: String, since: Date? = nil) async throws -> Set<String>
    {
        let behind = try await SenderAlias.addresses(behind: addresses, on: channel, database)
        let known = Dictionary(grouping: addresses) { Self.id(of: behind[$0] ?? $0, on: channel) }
        let rows = try await database.query(
            """
            SELECT id FROM consents
            WHERE id = ANY(\(Array(known.keys))) AND state <> 'optedIn' AND time >= coalesce(\(since), time)
            """)
        return Set(try rows.flatMap { known[try $0.get("id")] ?? [] })
    }

    /// Records a change. If the state is the same, the earlier source and time stay.
    /// It settles the reviews of the address, except those that also concern calls.
    package func set(_ state: State, for given: String, on channel: String, source: String) async throws {
        let address = try await address(behind: given, on: channel)
        let changed = try await database.query(
            """
            INSERT INTO consents
            VALUES (\(Self.id(of: address, on: channel)), \(channel), \(address), \(state.rawValue), \(source),
                \(services.now))
            ON CONFLICT (id) DO UPDATE SET address = excluded.address, state = excluded.state, source = excluded.source,
                time = excluded.time
            WHERE consents.state <> excluded.state RETURNING id
            """)
        if changed.isEmpty, state == .optedIn {
            try await database.query(
                """
                UPDATE consents SET renewed_at = \(services.now), renewed_by = \(source)
                WHERE id = \(Self.id(of: address, on: channel))
                """)
        }
        if state == .optedOut, let channel = ConsentChannel(rawValue: channel) {
            try await ConsentRecords(services, in: database).revokeAll(of: address, on: channel, by: source)
        }
        for row in changed {
            try await Revocable.optOut.note([row.get("id")], services.hub, in: database)
            try await announceToCalls(row.get("id"), on: channel, isOptedOut: state == .optedOut)
        }
        try await database.query(
            "DELETE FROM consent_reviews WHERE address = \(address) AND channel = \(channel) AND NOT includes_calls")
        try await announceChange(for: address, on: channel)
    }

    /// Removes addresses from the list. Their opt-outs go on applying, and an opt-in from after `time` stays.
    package func erase(_ addresses: [String], receivedBy time: Date) async throws {
        try await erase(where: "address = ANY(\(addresses))", receivedBy: time)
    }

    /// Returns a query with the column `time`, for the rows that an erasure changes.
    package static func arrivals(where isTheirs: SQL) -> SQL {
        """
        SELECT unnest(ARRAY[time, coalesce(renewed_at, time)]) AS time FROM consents WHERE \(sql: isTheirs)
        UNION ALL SELECT time FROM consent_reviews WHERE \(sql: isTheirs)
        UNION ALL SELECT recorded_at FROM consent_records WHERE \(sql: isTheirs)
        """
    }

    func erase(where isTheirs: SQL, receivedBy time: Date) async throws {
        try await ConsentRecords(services, in: database).erase(where: isTheirs, receivedBy: time)
        try await database.query(
            """
            DELETE FROM consent_reviews WHERE \(sql: isTheirs)
                AND coalesce((SELECT time FROM channel_incoming WHERE id = incoming), time) <= \(time)
            """)
        let isEarlier: SQL = "\(sql: isTheirs) AND state = 'optedIn' AND time <= \(time)"
        try await database.query(
            "DELETE FROM consents WHERE \(sql: isEarlier) AND coalesce(renewed_at, time) <= \(time)")
        try await database.query(
            "UPDATE consents SET time = renewed_at, source = renewed_by WHERE \(sql: isEarlier) AND renewed_at > time")
        try await database.query("UPDATE consents SET address = NULL WHERE \(sql: isTheirs) AND state <> 'optedIn'")
    }

    private func announceToCalls(_ id: String, on channel: String, isOptedOut: Bool) async throws {
        guard channel == ConsentChannel.voice.rawValue else { return }
        let signal = Signal(isOptedOut ? "added" : "removed", on: Self.callTopic, ["id": id])
        try await services.hub.publish(signal, onCommitOf: database)
    }

    /// Makes the desktops that show one of the address's newest conversations read its consent again.
    func announceChange(for address: String?, on channel: String) async throws {
        let rows = try await database.query(
            """
            SELECT conversation FROM channel_threads
            WHERE address = \(address) AND channel = \(channel) AND conversation IS NOT NULL ORDER BY used_at DESC
            LIMIT 20
            """)
        for row in rows {
            try await services.hub.publish(ConversationSignal.channel.on(row.get("conversation")), onCommitOf: database)
        }
    }
}
