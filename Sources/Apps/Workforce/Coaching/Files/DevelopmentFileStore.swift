import AppCore
import Database
import Workforce

/// The table `development_files`. The content is in the file store.
struct DevelopmentFileStore {
    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    func files(_ ids: [String]) async throws -> [DevelopmentFile] { try await files(where: "id = ANY(\(ids))") }

    func files(_ ids: [String], ownedBy owner: String) async throws -> [DevelopmentFile] {
        try await files(where: "id = ANY(\(ids)) AND owner = \(owner)")
    }

    /// Finds a file that the user owns, or that is in an appointment or a module that the user may see.
    func find(_ id: String, for user: Principal) async throws -> DevelopmentFile? {
        let mayEdit: SQL = user.has(.manageLearning) ? "division IS NULL OR \(sql: user.ownDivisions)" : "false"
        let isReadable: SQL = """
            owner = \(user.id)
            OR EXISTS (SELECT FROM coaching_appointments
                WHERE \(id) = ANY(files) AND \(sql: AppointmentStore.isVisible(to: user)))
            OR EXISTS (SELECT FROM configuration WHERE \(sql: isInModule(id)) AND (\(sql: mayEdit)
                OR configuration.id IN (SELECT module FROM learning_assignments WHERE agent = \(user.id))))
            """
        return try await files(where: "id = \(id) AND (\(sql: isReadable))").first
    }

    func isInUse(_ id: String) async throws -> Bool {
        try await !database.query(
            """
            SELECT FROM coaching_appointments WHERE \(id) = ANY(files) UNION ALL SELECT FROM configuration
            WHERE \(sql: isInModule(id))
            """
        ).isEmpty
    }

    func add(_ file: DevelopmentFile, owner: String) async throws {
        try await database.query(
            """
            INSERT INTO development_files VALUES (\(file.id), \(owner), \(file.name), \(file.contentType), \(file.size))
            """
        )
    }

    func delete(_ id: String) async throws {
        try await database.query("DELETE FROM development_files WHERE id = \(id)")
    }

    func detachOwner(_ owner: String) async throws {
        try await database.query("UPDATE development_files SET owner = '' WHERE owner = \(owner)")
    }

    private func files(where condition: SQL) async throws -> [DevelopmentFile] {
        try await database.query("SELECT * FROM development_files WHERE \(sql: condition) ORDER BY name")
            .decodeReadable(DevelopmentFile.self, services)
    }

    private func isInModule(_ id: String) -> SQL {
        "kind = \(LearningModule.info.path) AND jsonb_path_query_array(document::jsonb, '$.content[*].file') ? \(id)"
    }
}
