/// Compares the connections that the running instances can open with those that the server admits.
package struct ConnectionCapacity: Sendable {
    /// Outside the main pool: feed consumers 4, reports 4, files 3, and one each for control, notifications, incoming
    /// mail, health checks, and a backup or index build.
    static let furtherConnections = 16
    /// With fewer, work that holds one connection and needs another cannot finish.
    static let minimum = 12

    /// The lowest of the limits of the server, the database and the role.
    package let limit: Int
    package let instances: Int
    package let perInstance: Int

    init(mainPool: Int, in executor: some SQLExecutor) async throws {
        let row = try await executor.query(
            """
            SELECT least(
                    current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                        - coalesce(current_setting('reserved_connections', true)::int, 0),
                    CASE WHEN NOT rolsuper THEN least(nullif(rolconnlimit, -1), nullif(datconnlimit, -1)) END) AS most,
                (SELECT count(*) FROM pg_locks
                    WHERE locktype = 'advisory' AND classid = \(InstanceLocks.running) AND objsubid = 2) AS instances
            FROM pg_roles, pg_database WHERE rolname = session_user AND datname = current_database()
            """)[0]
        limit = try row.get("most")
        instances = max(1, try row.get("instances"))
        perInstance = mainPool + Self.furtherConnections
    }

    package var problem: String? {
        guard instances * perInstance > limit else { return nil }
        let users = instances == 1 ? "one instance needs" : "\(instances) instances need"
        return "PostgreSQL admits \(limit) connections, but \(users) up to \(instances * perInstance). "
            + "Raise max_connections or the CONNECTION LIMIT of the role or database, or lower database.connections."
    }
}
