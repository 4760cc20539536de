import Foundation
import Logging

/// The routes to which `tandemctl backup restore` writes.
struct RestoreRoutes {
    struct RestoreInput: APIModel {
        static let rules: [String: FieldRule] = [
            "versions": FieldRule(.integer(0...100_000), count: 0...200),
            "replace": FieldRule(note: "Also replace a database that is in use.", standard: .flag(false)),
            "keyFingerprint": FieldRule(
                .text(1...100), note: "That of the backup. It is the key of the erasures' hashes."),
            "time": FieldRule(note: "That of the backup. The repair covers what followed; by default a year."),
            "erasuresKnownAt": FieldRule(note: "The time of the key file, for the report."),
            "clusterSurvived": FieldRule(note: "The cluster is the one that was backed up.", standard: .flag(false)),
        ]

        let versions: [String: Int]
        let replace: Bool
        let keyFingerprint: String?
        let time: Date?
        let erasuresKnownAt: Date?
        let clusterSurvived: Bool
    }

    private struct RestoreFinishInput: APIModel {
        let batches: Int
    }

    /// Above the largest mail with its added headers.
    private static let fileLimit = 44 << 20

    let restores: Restores
    let logger: Logger

    var routes: [Route] {
        let path = "/application-restores/{id}"
        let access = Access.permission(.manageBackups)
        return [
            Route(.put, path, "Begin to restore a backup", access: access) { (call, user, input: RestoreInput) in
                try await restores.begin(call["id"], input)
                logger.notice("a restore begins", metadata: ["backup": "\(call["id"])", "by": "\(user.id)"])
                return try await restores.status(call["id"])
            },
            Route(
                .post, "\(path)/rows", "Upload the content of one page of rows", access: access,
                query: [.required("table", .identifier), .required("batch", .integer(0...100_000_000))], input: .bytes
            ) { call, _ in try await storeBatch(call) },
            Route(
                .post, "\(path)/finish", "Replace the database; repeat this request while the state is running",
                access: access
            ) { (call, _, input: RestoreFinishInput) in try await restores.finish(call["id"], batches: input.batches) },
            Route(
                .put, "\(path)/files/{fileId}", "Upload a file, which is stored unless it was erased",
                access: access, input: .bytes
            ) { call, _ in try await storeFile(call) },
        ]
    }

    private func storeBatch(_ call: Call) async throws -> NoContent {
        try await restores.require(.loading, call["id"])
        let bytes = try await call.bytes(limit: BackupRows.contentLimit)
        guard !bytes.contains(0), let content = String(validating: bytes, as: UTF8.self),
            let table = call.query["table"], let number = call.query["batch"].flatMap({ Int($0) })
        else { throw Problem.malformed("The body is not the content of a page of rows.") }
        try await restores.storeBatch(number, of: call["id"], table: table, content: content)
        return NoContent()
    }

    private func storeFile(_ call: Call) async throws -> NoContent {
        try await restores.require(.done, call["id"])
        try await restores.storeFile(call.bytes(limit: Self.fileLimit), key: call["fileId"])
        return NoContent()
    }
}
