import AppCore
import Database
import TandemSDK

extension Attachments {
    package enum Recovery: Sendable {
        case intact, recovered, lost
    }

    /// Gives a message's file its rows back, if the store still has the content.
    /// - Parameter copy: another stored file with the same content.
    package func recover(
        _ attachment: Attachment, in conversation: String, from copy: String? = nil
    ) async throws -> Recovery {
        guard attachment.redacted != true, let id = Self.fileID(of: attachment),
            try await files([id], in: conversation).isEmpty
        else {
            return .intact
        }
        guard try await ReplacedFiles(services).isFree(id) else {
            // A message can name any file, so only an upload that no conversation has may be linked.
            let unused = try await services.database.query(
                "SELECT FROM files WHERE id = \(id) AND NOT EXISTS (SELECT FROM conversation_files WHERE file = id)")
            guard !unused.isEmpty else { return .lost }
            try await link([id], to: conversation)
            return .recovered
        }
        guard let content = try await services.files.get(copy ?? id) else { return .lost }
        let name = FileType.safeName(attachment.name)
        let type = (try? FileType.of(name: name, content: content).contentType) ?? "application/octet-stream"
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                WITH added AS (
                    INSERT INTO files VALUES (\(id), 'recovered', \(name), \(type), \(content.count), \(services.now))
                    ON CONFLICT DO NOTHING RETURNING id)
                INSERT INTO conversation_files SELECT id, \(conversation) FROM added
                """)
            if copy != nil { try await services.files.put(content, key: id) }
        }
        return .recovered
    }
}

extension MessageStore: RollbackRepair {
    package static func repair(
        _ conversation: Conversation, _ messages: [Message], after rollback: DatabaseRollback, _ services: Services
    ) async throws -> [RepairFinding] {
        var findings: [RepairFinding] = []
        for message in messages where rollback.covers(message.time) {
            for (index, attachment) in message.attachments.enumerated() {
                let file = "File \(index + 1) of message \(message.number)"
                switch try await Attachments(services).recover(attachment, in: conversation.id) {
                case .intact: continue
                case .recovered: findings.append(RepairFinding(.mended, "\(file) is restored."))
                case .lost: findings.append(RepairFinding(.needsAttention, "\(file) is lost. Ask its sender for it."))
                }
            }
        }
        return findings
    }
}
