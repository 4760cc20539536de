import AppCore
import Database
import FileStorage
import Foundation

struct TeamFile: APIModel {
    let id: String
    let name: String
    let contentType: String
    let size: Int
}

/// The files of chats. One that no message has after a day is deleted.
struct ChatFiles: Sendable {
    private static let discardName = "teamChat.discardFile"

    let services: Services

    var discardJob: JobKind {
        JobKind(Self.discardName, .atLeastOnce(attempts: 20)) { job in
            try await services.database.query("DELETE FROM team_files WHERE id = \(job.key) AND message IS NULL")
            if try await services.database.query("SELECT FROM team_files WHERE id = \(job.key)").isEmpty {
                try await services.files.delete(job.key)
            }
            return .done
        }
    }

    /// Returns a file that was sent in the chat, or that the member has uploaded to it.
    func file(_ id: String, for member: ChatMember) async throws -> TeamFile? {
        try await services.database.query(
            """
            SELECT * FROM team_files
            WHERE id = \(id) AND chat = \(member.chat.id) AND (message IS NOT NULL OR owner = \(member.user.id))
            """
        ).first?.decode()
    }

    func store(_ file: TeamFile, content: [UInt8], by member: ChatMember) async throws {
        // The clean-up comes first, so that no stored content is ever unaccounted for.
        try await services.jobs.schedule(Self.discardName, key: file.id, at: services.now + 86_400)
        try await services.files.put(content, key: file.id)
        try await services.database.query(
            """
            INSERT INTO team_files VALUES (\(file.id), \(member.chat.id), NULL, \(member.user.id), \(file.name),
                \(file.contentType), \(file.size))
            """)
    }

    func attach(_ ids: [String], to number: Int, by member: ChatMember, in transaction: Transaction) async throws {
        let attached = try await transaction.query(
            """
            UPDATE team_files SET message = \(number)
            WHERE id = ANY(\(ids)) AND chat = \(member.chat.id) AND owner = \(member.user.id) AND message IS NULL
            RETURNING id
            """)
        guard attached.count == ids.count else {
            throw Problem.invalid(
                "/files", "must be unsent files that you uploaded to this chat in the last 24 hours")
        }
    }

    /// Deletes the files of one message, or of the whole chat.
    func delete(of chat: String, message: Int? = nil, in transaction: Transaction) async throws {
        var condition: SQL = "chat = \(chat)"
        if let message { condition = "\(sql: condition) AND message = \(message)" }
        for row in try await transaction.query("DELETE FROM team_files WHERE \(sql: condition) RETURNING id") {
            try await services.jobs.schedule(Self.discardName, key: row.get("id"), at: services.now, in: transaction)
        }
    }

}
