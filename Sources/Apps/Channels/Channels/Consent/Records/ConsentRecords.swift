import AppCore
import Database
import Foundation
import JSONDocuments

/// The history of consents to purposes. The latest record of an address, channel and purpose decides.
///
/// `key` is the id of the address's entry in ``Consents``, so a revocation still applies after an erasure.
package struct ConsentRecords: Sendable {
    /// A record to add.
    package struct Entry: Sendable {
        package let action: ConsentRecord.Action
        /// Nil revokes all purposes.
        package let purpose: String?
        package let channel: ConsentChannel
        package let address: String
        package let time: Date
        package var expiresAt: Date?
        package var givenBy: String?
        package var source: String?
        package var evidence: String?
        var conversation: String?
        /// Identifies a request that can be repeated at a later time.
        var requestKey: String?

        package init(
            _ action: ConsentRecord.Action, to purpose: String?, on channel: ConsentChannel, address: String,
            at time: Date
        ) {
            self.action = action
            self.purpose = purpose
            self.channel = channel
            self.address = address
            self.time = time
        }

        fileprivate var key: String { Consents.id(of: address, on: channel.rawValue) }
        fileprivate var fingerprint: String {
            var parts: [String?] = [key, purpose, action.rawValue, requestKey]
            if requestKey == nil { parts += [time.sqlText, expiresAt?.sqlText, source, evidence, givenBy] }
            return parts.map { $0 ?? "" }.joined(separator: "\0").digest
        }
    }

    package struct Filter: Sendable {
        var purpose: String?
        var channel: ConsentChannel?
        var status: ConsentRecord.Status?
        /// A part of the address, or else the keys of a whole one.
        var text = ""
        var keys: [String]?
        /// The purposes that the user may see; nil for all records.
        var visible: [String]?
        /// The purposes whose records can come from another division. They lack their conversation and recorder.
        var shared: [String] = []

        mutating func restrict(to purposes: [String: ConsentPurpose]) {
            visible = Array(purposes.keys)
            shared = purposes.filter { $0.value.division == nil }.map(\.key)
        }
    }

    static let schema = """
        CREATE TABLE consent_records (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            fingerprint text NOT NULL UNIQUE,
            key text NOT NULL,
            channel text NOT NULL,
            address text,
            purpose text,
            action text NOT NULL,
            time timestamptz NOT NULL,
            expires_at timestamptz,
            given_by text,
            source text,
            evidence text,
            conversation text,
            recorded_by text NOT NULL,
            recorded_at timestamptz NOT NULL
        );
        CREATE INDEX ON consent_records (key);
        CREATE INDEX ON consent_records (address);
        CREATE INDEX ON consent_records (recorded_at);
        CREATE INDEX ON consent_records (conversation) WHERE conversation IS NOT NULL;
        """
    /// Selects the records that override a row of `consent_records`.
    private static let later: SQL = """
        FROM consent_records later
        WHERE later.key = consent_records.key AND (later.purpose = consent_records.purpose OR later.purpose IS NULL)
            AND (later.time, later.action <> 'granted', later.id)
                > (consent_records.time, consent_records.action <> 'granted', consent_records.id)
        """

    /// A record goes once it is overridden, or has expired and hides no earlier one. The latest revocation stays.
    static let expiry = ExpiryRule("consent_records", heldBy: [.conversation(), .identifier("address")]) {
        """
        recorded_at < \($0) AND (EXISTS (SELECT \(sql: later) AND later.recorded_at < \($0))
            OR expires_at < \($0) AND NOT EXISTS (
                SELECT FROM consent_records other WHERE other.key = consent_records.key
                    AND other.purpose = consent_records.purpose AND other.action = 'granted'
                    AND (other.time, other.id) < (consent_records.time, consent_records.id)))
        """
    }

    private let services: Services
    private let database: any SQLExecutor

    package init(_ services: Services, in database: (any SQLExecutor)? = nil) {
        self.services = services
        self.database = database ?? services.database
    }

    private var status: SQL {
        """
        CASE WHEN action <> 'granted' OR EXISTS (SELECT \(sql: Self.later) AND later.action <> 'granted') THEN 'revoked'
            WHEN EXISTS (SELECT \(sql: Self.later)) THEN 'replaced'
            WHEN expires_at <= \(services.now) THEN 'expired'
            WHEN EXISTS (SELECT FROM consents WHERE consents.id = key AND state <> 'optedIn') THEN 'optedOut'
            ELSE 'valid' END
        """
    }

    /// Returns whether each entry was new. After the transaction's last consent, call `announceGrants`.
    @discardableResult
    package func add(_ entries: [Entry], by recorder: String, at now: Date) async throws -> [Bool] {
        let rows: [JSONValue] = entries.map {
            let fields: [String: String?] = [
                "fingerprint": $0.fingerprint, "key": $0.key, "channel": $0.channel.rawValue, "address": $0.address,
                "purpose": $0.purpose, "action": $0.action.rawValue, "time": $0.time.sqlText,
                "expires_at": $0.expiresAt?.sqlText, "given_by": $0.givenBy?.storable(200),
                "source": $0.source?.storable(200), "evidence": $0.evidence?.storable(2_000),
                "conversation": $0.conversation,
            ]
            return .object(fields.compactMap { name, text in text.map { .init(name, .text($0)) } })
        }
        let columns: SQL = """
            fingerprint, key, channel, address, purpose, action, time, expires_at, given_by, source, evidence,
            conversation
            """
        let added = try await database.query(
            """
            INSERT INTO consent_records (\(sql: columns), recorded_by, recorded_at)
            SELECT \(sql: columns), \(recorder), \(now)
            FROM json_populate_recordset(NULL::consent_records, \(JSONValue.list(rows).encodedText))
            ON CONFLICT DO NOTHING RETURNING fingerprint
            """)
        var new: Set<String> = Set(try added.map { try $0.get("fingerprint") })
        let withdrawn = entries.filter { $0.action != .granted }.map(\.fingerprint).filter(new.contains)
        try await Revocable.withdrawnConsent.note(withdrawn, services.hub, in: database)
        try await applyLaterOptOuts(to: entries.filter { $0.action == .granted }, at: now)
        return entries.map { new.remove($0.fingerprint) != nil }
    }

    /// Revokes the consents that are older than their address's opt-out, which had nothing to revoke at its time.
    private func applyLaterOptOuts(to grants: [Entry], at now: Date) async throws {
        guard !grants.isEmpty else { return }
        let rows = try await database.query(
            """
            SELECT DISTINCT key, consents.time, consents.source
            FROM consent_records JOIN consents ON consents.id = key
            WHERE fingerprint = ANY(\(grants.map(\.fingerprint))) AND state <> 'optedIn'
                AND consents.time > consent_records.time
                AND NOT EXISTS (SELECT \(sql: Self.later) AND later.action <> 'granted')
            """)
        guard !rows.isEmpty else { return }
        let byKey = Dictionary(grants.map { ($0.key, $0) }) { first, _ in first }
        var revocations: [String: [Entry]] = [:]
        for row in rows {
            guard let grant = byKey[try row.get("key")] else { continue }
            revocations[try row.get("source"), default: []].append(
                Entry(.revoked, to: nil, on: grant.channel, address: grant.address, at: try row.get("time")))
        }
        for (source, entries) in revocations { try await add(entries, by: source, at: now) }
    }

    /// Revokes an address's consents at its opt-out, so that a later opt-in does not bring them back.
    func revokeAll(of address: String, on channel: ConsentChannel, by recorder: String) async throws {
        let revocation = Entry(.revoked, to: nil, on: channel, address: address, at: services.now)
        let open = try await database.query(
            "SELECT FROM consent_records WHERE key = \(revocation.key) AND \(sql: status) <> 'revoked' LIMIT 1")
        if !open.isEmpty { try await add([revocation], by: recorder, at: revocation.time) }
    }

    /// Passes the consents that `add` has stored with this time to the ``ConsentObserver``s.
    package static func announceGrants(
        recordedAt time: Date, _ services: Services, in transaction: Transaction
    ) async throws {
        let grants: SQL =
            "SELECT purpose, channel, address FROM consent_records WHERE recorded_at = \(time) AND action = 'granted'"
        for observer in services.providers(of: (any ConsentObserver.Type).self) {
            try await observer.didGrant(grants, services, in: transaction)
        }
    }

    /// Returns the status of each address's latest consent. An address that never had one is left out.
    package func statuses(
        of addresses: [String], on channel: String, for purpose: String
    ) async throws -> [String: ConsentRecord.Status] {
        let known = Dictionary(addresses.map { (Consents.id(of: $0, on: channel), $0) }) { first, _ in first }
        let rows = try await database.query(
            """
            SELECT DISTINCT ON (key) key, \(sql: status) AS status FROM consent_records
            WHERE key = ANY(\(Array(known.keys))) AND purpose = \(purpose) AND action = 'granted'
            ORDER BY key, time DESC, id DESC
            """)
        var statuses: [String: ConsentRecord.Status] = [:]
        for row in rows {
            guard let address = known[try row.get("key")] else { continue }
            statuses[address] = try row.decode("status", as: ConsentRecord.Status.self)
        }
        return statuses
    }

    /// Returns the newest records first.
    func page(_ filter: Filter, before cursor: Int, limit: Int) async throws -> ItemList<ConsentRecord> {
        try ItemList(rows: await rows(filter, before: cursor, limit: limit + 1), limit: limit, services)
    }

    /// The same, but throws at a record that cannot be read.
    package func exportPage(_ filter: Filter, before cursor: Int, limit: Int) async throws -> [ConsentRecord] {
        try await rows(filter, before: cursor, limit: limit).decode(ConsentRecord.self)
    }

    /// Returns the addresses for which a conversation has recorded something.
    func addresses(recordedIn conversation: String, limit: Int) async throws -> [String] {
        try await database.query(
            "SELECT DISTINCT address FROM consent_records WHERE conversation = \(conversation) LIMIT \(limit)"
        ).compactMap { try $0.optional("address") }
    }

    /// Deletes consents, and reduces revocations to their hash. A consent that was recorded after `time` stays.
    func erase(where isTheirs: SQL, receivedBy time: Date) async throws {
        try await database.query(
            "DELETE FROM consent_records WHERE \(sql: isTheirs) AND action = 'granted' AND recorded_at <= \(time)")
        try await database.query(
            """
            UPDATE consent_records
            SET address = NULL, given_by = NULL, source = NULL, evidence = NULL, conversation = NULL
            WHERE \(sql: isTheirs) AND action <> 'granted'
            """)
    }

    private func rows(_ filter: Filter, before cursor: Int, limit: Int) async throws -> [Row] {
        var terms: [SQL] = ["id < \(cursor)"]
        if let purpose = filter.purpose { terms.append("(purpose = \(purpose) OR purpose IS NULL)") }
        if let channel = filter.channel { terms.append("channel = \(channel.rawValue)") }
        if let wanted = filter.status { terms.append("\(sql: status) = \(wanted.rawValue)") }
        if let visible = filter.visible { terms.append("purpose = ANY(\(visible))") }
        if let keys = filter.keys {
            terms.append("key = ANY(\(keys))")
        } else if !filter.text.isEmpty {
            terms.append("address ILIKE \(SQL.containing(filter.text))")
        }
        let isShared: SQL = "purpose = ANY(\(filter.shared))"
        return try await database.query(
            """
            SELECT id, channel, address, purpose, action, time, expires_at, given_by, source, evidence, recorded_at,
                CASE WHEN \(sql: isShared) THEN NULL ELSE conversation END AS conversation,
                CASE WHEN \(sql: isShared) THEN split_part(recorded_by, ':', 1) ELSE recorded_by END AS recorded_by,
                \(sql: status) AS status
            FROM consent_records WHERE \(sql: terms.joined(" AND "))
            ORDER BY id DESC LIMIT \(limit)
            """)
    }
}

/// A feature whose work waits for consents.
package protocol ConsentObserver: Feature {
    /// Runs at the end of the transaction that records them.
    /// - Parameter grants: a query with the columns `purpose`, `channel` and `address`.
    static func didGrant(_ grants: SQL, _ services: Services, in transaction: Transaction) async throws
}
