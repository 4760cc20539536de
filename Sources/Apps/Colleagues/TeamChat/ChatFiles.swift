import AppCore
import Database
import FileStorage
import Foundation
import Hummingbird
import MessageStore

struct TeamFile: APIModel {
    let id: String
    let name: String
    let contentType: String
    let size: Int
}

/// The files of chats. One that no message has after a day is deleted.
struct ChatFiles: Sendable {
    private static let discardName = "teamChat.discardFile"
    private static let uploads = RateLimiter(60, per: 600, of: "uploads")
    private static let transfers = TransferBudget(total: 200 << 20, perClient: 60 << 20)

    let services: Services

    var routes: [Route] {
        let path = "/team-chats/{id}/files"
        return [
            Route(
                .post, path, "Upload a file to send in a chat", access: .member, query: Attachments.uploadQuery,
                input: .bytes, statuses: [201], handler: upload),
            Route(.get, path + "/{file}", "Download a file of a chat", access: .member, output: .bytes) {
                call, member in
                let missing = Problem.notFound("file '\(call["file"])'")
                guard
                    let row = try await services.database.query(
                        "SELECT * FROM team_files WHERE id = \(call["file"]) AND chat = \(member.chat.id) AND (message IS NOT NULL OR owner = \(member.user.id))"
                    ).first
                else { throw missing }
                let reservation = try Self.transfers.reserve(row.get("size"), for: member.user.id)
                guard let content = try await services.files.get(call["file"]) else { throw missing }
                return try Response(
                    file: row.get("name"), type: row.get("content_type"),
                    body: ResponseBody(content, holding: reservation))
            },
        ]
    }

    var discardJob: JobKind {
        JobKind(Self.discardName, .atLeastOnce(attempts: 20)) { job in
            try await services.database.query("DELETE FROM team_files WHERE id = \(job.key) AND message IS NULL")
            if try await services.database.query("SELECT FROM team_files WHERE id = \(job.key)").isEmpty {
                try await services.files.delete(job.key)
            }
            return .done
        }
    }

    func delete(where condition: SQL, in transaction: Transaction) async throws {
        for row in try await transaction.query("DELETE FROM team_files WHERE \(sql: condition) RETURNING id") {
            try await services.jobs.schedule(Self.discardName, key: row.get("id"), at: services.now, in: transaction)
        }
    }

    @Sendable private func upload(_ call: Call, _ member: ChatMember) async throws -> TeamFile {
        try Self.uploads.take(member.user.id, now: services.now)
        let reservation = try Self.transfers.reserve(Attachments.sizeLimit, for: member.user.id)
        defer { withExtendedLifetime(reservation) {} }
        let name = FileType.safeName(call.query["name"] ?? "")
        let content = try await call.bytes(limit: Attachments.sizeLimit)
        let file = TeamFile(
            id: Signer.randomID(), name: name,
            contentType: try FileType.of(name: name, content: content, allowsMedia: true).contentType,
            size: content.count)
        // The clean-up comes first, so that no stored content is ever unaccounted for.
        try await services.jobs.schedule(Self.discardName, key: file.id, at: services.now + 86_400)
        try await services.files.put(content, key: file.id)
        try await services.database.query(
            "INSERT INTO team_files VALUES (\(file.id), \(member.chat.id), NULL, \(member.user.id), \(name), \(file.contentType), \(file.size))"
        )
        return file
    }
}
