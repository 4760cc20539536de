import AppCore
import Database
import JSONDocuments

struct SavedSearch: APIModel {
    static let rules = [
        "id": FieldRule(.identifier), "name": FieldRule(.text(1...100)),
        "query": FieldRule(.text(0...4_000), note: "The query of the search page's URL."),
    ]
    let id: String?
    let name: String
    let query: String
}

/// The table `quality_searches`.
struct SavedSearchStore {
    private static let limit = 100

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    func list(of owner: String) async throws -> [SavedSearch] {
        try await database.query("SELECT * FROM quality_searches WHERE owner = \(owner) ORDER BY name").decodeReadable(
            SavedSearch.self, services)
    }

    func save(_ search: SavedSearch, as id: String, of owner: String) async throws {
        let rows = try await database.query(
            """
            INSERT INTO quality_searches SELECT \(owner), \(id), \(search.name), \(search.query)
            WHERE (SELECT count(*) FROM quality_searches WHERE owner = \(owner) AND id <> \(id)) < \(Self.limit)
            ON CONFLICT (owner, id) DO UPDATE SET name = excluded.name, query = excluded.query RETURNING 1
            """)
        guard !rows.isEmpty else { throw Problem.conflict("You can save at most \(Self.limit) searches.") }
    }

    func delete(_ id: String, of owner: String) async throws {
        try await database.query("DELETE FROM quality_searches WHERE owner = \(owner) AND id = \(id)")
    }

    func deleteAll(of owner: String) async throws {
        try await database.query("DELETE FROM quality_searches WHERE owner = \(owner)")
    }
}
