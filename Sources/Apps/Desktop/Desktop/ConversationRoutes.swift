import AppCore
import MessageStore

/// The read marks and files of a conversation.
struct ConversationRoutes: Sendable {
    private struct ReadMarkInput: APIModel {
        static let rules = ["number": FieldRule(note: "The highest message number that the agent has read.")]
        let number: Int
    }

    private let uploads = RateLimiter(60, per: 600, of: "uploads")

    var routes: [Route] {
        let marks = "/conversations/{id}/read-marks"
        let files = "/conversations/{id}/files"
        return [
            Route(.get, marks, "Read how far each side has read", access: .conversation(.useNotes)) { call, reader in
                try await ReadMarks.of(reader.conversation, call.services)
            },
            Route(.put, marks, "Record how far the agent has read", access: .conversation(.useDesktop)) {
                (call: Call, reader: ConversationReader, mark: ReadMarkInput) in
                try await reader.markRead(mark.number, call.services)
            },
            Route(
                .post, files, "Upload a file to attach to a message", access: .conversation(.useDesktop),
                query: Attachments.uploadQuery, input: .bytes, statuses: [201], handler: upload),
            Route(.get, "\(files)/{fileId}", "Download an attached file", access: .conversation(nil), output: .bytes) {
                call, reader in
                try await Attachments(call.services).download(
                    call["fileId"], conversations: [reader.conversation], client: reader.user.id)
            },
        ]
    }

    @Sendable private func upload(_ call: Call, _ reader: ConversationReader) async throws -> StoredFile {
        try uploads.take(reader.user.id, now: call.services.now)
        let attachments = Attachments(call.services)
        let file = try await attachments.upload(call, owner: "user:\(reader.user.id)", client: reader.user.id)
        do {
            try await attachments.link([file.id], to: reader.conversation)
        } catch let refusal as Problem {
            try await call.services.database.transaction { try await attachments.deleteUnused(ids: [file.id], in: $0) }
            throw refusal
        }
        return file
    }
}
