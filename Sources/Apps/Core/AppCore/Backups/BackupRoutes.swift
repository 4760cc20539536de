import Hummingbird

/// The routes from which `tandemctl backup` reads.
struct BackupRoutes {
    private struct BackupFileKey: APIModel {
        let id: String
    }

    private struct ErasureDigest: APIModel {
        let id: String
    }

    private struct RevocationPage: APIModel {
        static let rules = ["sealed": FieldRule(note: "Encrypted. Absent after the last page.")]

        let sealed: String?
        let nextCursor: String?
    }

    private static let path = "/application-backups"

    let backups: Backups

    var routes: [Route] {
        let path = Self.path
        let access = Access.permission(.manageBackups)
        return [
            Route(.post, path, "Begin a backup of the database and files", access: access, statuses: [201]) { _, user in
                try await backups.begin(by: user)
            },
            Route(
                .get, "\(path)/{id}/rows", "Read a backup's next rows", access: access,
                query: Route.paging.filter { $0.name == "cursor" }
            ) { call, _ in try await backups.rows(of: call["id"], after: call.query["cursor"]) },
            Route(.get, "\(path)/{id}/files", "List a backup's files", access: access, query: Route.paging) { call, _ in
                let keys = try await backups.fileKeys(
                    of: call["id"], after: call.query["cursor"] ?? "", limit: call.limit + 1)
                return ItemList(keys.map { BackupFileKey(id: $0) }, limit: call.limit, cursor: \.id)
            },
            Route(
                .get, "\(path)/{id}/files/{fileId}", "Read a file; 204 if it has been deleted since the backup began",
                access: access, output: .bytes, statuses: [200, 204]
            ) { call, _ in
                guard let content = try await backups.file(call["fileId"], of: call["id"]) else {
                    let reason = try await backups.expectsFile(call["fileId"]) ? "missing" : "removed"
                    return Response(status: .noContent, headers: [.named("Tandem-File"): reason])
                }
                return Response(200, content, type: "application/octet-stream")
            },
            Route(.delete, "\(path)/{id}", "End a backup and release its snapshot", access: access) { call, _ in
                try await backups.end(call["id"])
                return NoContent()
            },
            Route(.get, "/backup-runs", "List each machine's last backup and failure", access: access) { call, _ in
                ItemList(try await BackupRuns(call.services).all())
            },
            Route(.put, "/backup-runs/{id}", "Record the result of a machine's backup run", access: access) {
                (call, _, input: BackupRuns.BackupRunInput) in
                try await BackupRuns(call.services).record(input, of: call["id"])
            },
            Route(.delete, "/backup-runs/{id}", "Stop expecting backups from a machine", access: access) { call, _ in
                try await BackupRuns(call.services).delete(call["id"])
                return NoContent()
            },
            Route(
                .get, "/application-erasures", "List the keyed hashes of erased addresses, for the key file",
                access: access, query: Route.paging
            ) { call, _ in
                let entries = try await ErasedIdentifiers(call.services)
                    .digests(after: call.query["cursor"], limit: call.limit + 1)
                return ItemList(entries.map { ErasureDigest(id: $0) }, limit: call.limit, cursor: \.id)
            },
            Route(
                .get, "/application-revocations", "Read the next revocations and opt-outs, for the key file",
                access: access, query: [.optional("cursor", .text(1...1_000))]
            ) { call, _ in try await revocations(call) },
        ]
    }

    private func revocations(_ call: Call) async throws -> RevocationPage {
        let revocations = Revocations(call.services)
        try await revocations.awaitLost()
        let page = try await revocations.page(after: call.query["cursor"] ?? "", in: call.services.database)
        return RevocationPage(sealed: page?.sealed, nextCursor: page?.cursor)
    }
}
