import APIClient
import Foundation
import JSONDocuments

/// Restores an ``ApplicationBackup``. The cluster must be restored first, because it decides which data was erased.
struct ApplicationRestore {
    private static let timeLimit = Duration.seconds(24 * 3_600)

    let backup: ApplicationBackup
    let manifest: JSONValue
    private var route: String { "restores/\(ApplyRun.escaped(manifest["id"]?.shown ?? ""))" }

    /// Checks that the server accepts the backup. Returns whether an earlier run has already restored the database.
    func begin(replacing: Bool, clusterSurvived: Bool, erasuresKnownAt: String?) async throws -> Bool {
        let input = JSONValue.object([
            "versions": manifest["versions"] ?? .null, "replace": .flag(replacing),
            "keyFingerprint": manifest["keyFingerprint"] ?? .null, "time": manifest["time"] ?? .null,
            "clusterSurvived": .flag(clusterSurvived), "erasuresKnownAt": erasuresKnownAt.map(JSONValue.text) ?? .null,
        ])
        let response = try await backup.send("PUT", route, json: input, allowing: [404, 409])
        guard response.status != 404 else {
            throw CommandFailure(
                .failed,
                "\(backup.path) needs the address of the applications as --server. Nothing was done. To leave it out, add --cluster-only."
            )
        }
        let status = try JSONValue(json: response.body)
        guard response.status == 200 else {
            let advice = " Add --replace-applications to replace that data, or --cluster-only to keep it."
            throw CommandFailure(
                .failed,
                "\(status["detail"]?.shown ?? "") Nothing was done.\(status["type"]?.shown == "database-in-use" ? advice : "")"
            )
        }
        if status["keyFingerprint"] != manifest["keyFingerprint"] {
            Console.complain(
                "Warning: keys.secret differs from that of the backup. Put the old file back, or set the secrets of "
                    + "webhooks, integrations and identity providers again.")
        }
        return status["state"]?.shown == "done"
    }

    func restoreDatabase(repeating appendix: KeyFileAppendix) async throws {
        var batches = 0
        func upload(_ content: String, to table: String) async throws {
            let query = "table=\(ApplyRun.escaped(table))&batch=\(batches)"
            try await backup.send("POST", "\(route)/rows?\(query)", bytes: Array(content.utf8))
            batches += 1
        }
        try await each("rows") { try await upload($0["content"]?.shown ?? "", to: $0["table"]?.shown ?? "") }
        for content in appendix.digests.batches { try await upload(content, to: ErasureDigests.table) }
        for content in appendix.revocations.batches { try await upload(content, to: KeptRevocations.table) }
        let deadline = ContinuousClock.now + Self.timeLimit
        while ContinuousClock.now < deadline {
            let input = JSONValue.object(["batches": .whole(batches)])
            let status = try JSONValue(json: await backup.send("POST", "\(route)/finish", json: input).body)
            switch status["state"]?.shown {
            case "running": try await Task.sleep(for: .milliseconds(250))
            case "done": return Console.say("The database is restored as of \(manifest["time"]?.shown ?? "").")
            default:
                throw CommandFailure(
                    .failed, "The database was not restored and is unchanged: \(status["error"]?.shown ?? "")")
            }
        }
        throw CommandFailure(.timedOut, "The restore of the database is still running. Run this command again later.")
    }

    func restoreFiles() async throws {
        try await each("file") { record in
            guard let id = record["id"]?.shown, let content = Data(base64Encoded: record["content"]?.shown ?? "?")
            else {
                throw CommandFailure(.failed, "\(backup.path) has a file record that cannot be read.")
            }
            try await backup.send("PUT", "\(route)/files/\(ApplyRun.escaped(id))", bytes: Array(content))
        }
        Console.say("The files are restored.")
    }

    private func each(_ kind: String, _ body: (JSONValue) async throws -> Void) async throws {
        do {
            try await BackupFile.read(backup.path, .applications, identity: backup.identity) {
                if $0["kind"]?.shown == kind { try await body($0) }
            }
        } catch let error as APIClientError {
            throw CommandFailure(error, doing: "The restore was interrupted; run this command again")
        }
    }
}
