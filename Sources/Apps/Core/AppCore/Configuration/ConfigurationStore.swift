import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Reads the documents of one configuration kind through a cache, which a change on any instance clears.
package struct ConfigurationStore<Kind: ConfigurationKind>: Sendable {
    let services: Services
    /// Runs after this store has committed a change, and before the response.
    package var didCommit: (@Sendable () async -> Void)?
    /// The lifetime bounds staleness if a signal is lost.
    private let cache = ExpiringCache<String, Kind?>(lifetime: 10, capacity: 10_000)
    private let subscription: Hub.Subscription

    /// The topic on which a change of any document of this kind is signalled.
    package static var topic: String { "configuration/\(Kind.info.path)" }

    var schema: Schema { Kind.schema }

    package init(_ services: Services) {
        self.services = services
        subscription = services.hub.subscribe(to: Self.topic) { [cache] _ in cache.removeAll() }
    }

    package func document(_ id: String) async throws -> Kind? {
        try await document(id, loadingFrom: services.database)
    }

    package func document(_ id: String, loadingFrom pool: Database) async throws -> Kind? {
        // The cache must neither hide nor store uncommitted documents.
        if PendingBatch.current != nil { return try await document(id, in: pool) }
        return try await cache.value(for: id, now: services.now) { try await document(id, in: pool) }
    }

    /// Returns a document if it is shared or belongs to this division.
    package func document(_ id: String?, usableIn division: String?) async throws -> Kind? {
        guard let id, let document = try await document(id) else { return nil }
        return document.division == nil || document.division == division ? document : nil
    }

    /// Returns a document that the user may read.
    /// - Throws: a 404 ``Problem`` if there is none.
    package func document(_ id: String, for user: Principal) async throws -> Kind {
        guard let row = try await current(id, user, in: services.database) else { throw missing(id) }
        return try decoded(row)
    }

    /// Checks a reference from a document of this division.
    package func problems(
        ofReference id: String?, at pointer: String, in division: String?
    ) async throws -> [FieldProblem] {
        guard let id, try await document(id, usableIn: division) == nil else { return [] }
        return [FieldProblem(pointer, "names no \(Kind.info.singular) that is shared or in the same division")]
    }

    /// Reads a document without the cache.
    package func document(_ id: String, in database: some SQLExecutor) async throws -> Kind? {
        try await storedDocument(id, in: database).map(decoded)
    }

    /// Reads all documents without the cache, ordered by id. Only for kinds that limit their number.
    /// - Throws: `UnreadableData` if one cannot be read, so use it for rules and checks that must miss none.
    package func documents(in database: some SQLExecutor) async throws -> [(id: String, document: Kind)] {
        try await storedDocuments(in: database).map { ($0.id, try decoded($0)) }
    }

    /// Does the same for documents that work independently. One that cannot be read is logged and left out.
    /// - Parameter didSkip: receives the id of each document that is left out.
    package func readableDocuments(
        in database: some SQLExecutor, didSkip: @Sendable (String) async throws -> Void = { _ in }
    ) async throws -> [(id: String, document: Kind)] {
        var readable: [(id: String, document: Kind)] = []
        for row in try await storedDocuments(in: database) {
            if let document = services.decodeOrReport("\(Kind.info.path)/\(row.id)", { try decoded(row) }) {
                readable.append((row.id, document))
            } else {
                try await didSkip(row.id)
            }
        }
        return readable
    }

    package func count(in database: some SQLExecutor) async throws -> Int {
        try await database.query("SELECT count(*) FROM configuration WHERE kind = \(Kind.info.path)")[0].get("count")
    }

    /// Reads the documents whose field is one of some texts, or is a list with one of them, without the cache and
    /// ordered by id.
    package func documents(
        where field: String, in texts: [String], _ database: some SQLExecutor
    ) async throws -> [(id: String, document: Kind)] {
        try await database.query(
            """
            SELECT * FROM configuration
            WHERE kind = \(Kind.info.path) AND (document->\(field)::text)::jsonb ?| \(texts)::text[] ORDER BY id
            """
        )
        .decode(StoredDocument.self).map { ($0.id, try decoded($0)) }
    }

    /// Returns the documents that the user may see and that contain all the words, ordered by id.
    func visibleDocuments(
        id: String? = nil, containing words: [String] = [], after cursor: String, limit: Int, for user: Principal
    ) async throws -> [StoredDocument] {
        try await services.database.query(
            """
            SELECT id, version, division, document, secrets FROM configuration
            WHERE kind = \(Kind.info.path) AND id > \(cursor) AND search_text ILIKE ALL(\(words.map(SQL.containing)))
              AND ((division IS NULL AND \(Kind.info.isShared)) OR \(user.seesAllDivisions)
                OR division = ANY(\(user.divisions)))
              AND (\(id)::text IS NULL OR id = \(id))
            ORDER BY id LIMIT \(limit)
            """
        ).decode()
    }

    /// Returns nil if there is no such document, and throws 404 if it belongs to a division that the user may not see.
    func current(_ id: String, _ user: Principal, in database: some SQLExecutor) async throws -> StoredDocument? {
        let row = try await storedDocument(id, in: database)
        guard let row, !user.seesAllDivisions else { return row }
        guard row.division.map(user.divisions.contains) ?? Kind.info.isShared else { throw missing(id) }
        return row
    }

    func missing(_ id: String) -> Problem { .notFound("\(Kind.info.singular) '\(id)'") }

    func view(_ document: JSONValue, id: String) -> JSONValue {
        .object([.init("id", .text(id))] + (document.members ?? []))
    }

    func decoded(_ row: StoredDocument) throws -> Kind {
        do {
            return try TandemJSON.decode(from: withSecrets(row).encoded)
        } catch {
            throw UnreadableData(
                reason: "The \(Kind.info.singular) '\(row.id)' cannot be read. \(UnreadableData(error))")
        }
    }

    /// Returns a row's document with the defaults of fields that were added after it was saved.
    func stored(_ row: StoredDocument) -> JSONValue { schema.fillingDefaults(row.document) }

    func storedDocuments(in database: some SQLExecutor) async throws -> [StoredDocument] {
        try await database.query("SELECT * FROM configuration WHERE kind = \(Kind.info.path) ORDER BY id").decode()
    }

    func storedDocument(_ id: String, in database: some SQLExecutor) async throws -> StoredDocument? {
        try await database.query("SELECT * FROM configuration WHERE kind = \(Kind.info.path) AND id = \(id)")
            .first?.decode(StoredDocument.self)
    }
}
