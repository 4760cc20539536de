import AppCore
import Hummingbird
import MessageStore

/// Uploads and downloads the files of chats.
struct FileRoutes: Sendable {
    private static let uploads = RateLimiter(60, per: 600, of: "uploads")
    private static let transfers = TransferBudget(total: 200 << 20, perClient: 60 << 20)

    let files: ChatFiles

    var routes: [Route] {
        let path = "/team-chats/{id}/files"
        return [
            Route(
                .post, path, "Upload a file to send in a chat", access: .member, query: Attachments.uploadQuery,
                input: .bytes, statuses: [201], handler: upload),
            Route(.get, path + "/{file}", "Download a file of a chat", access: .member, output: .bytes) {
                call, member in
                let id = call["file"]
                guard let file = try await files.file(PictureCopy.original(of: id), for: member) else {
                    throw Problem.notFound("file '\(id)'")
                }
                let reservation = try Self.transfers.reserve(file.size, for: member.user.id)
                return try await Attachments(call.services)
                    .response(with: id, name: file.name, type: file.contentType, holding: reservation)
            },
        ]
    }

    @Sendable private func upload(_ call: Call, _ member: ChatMember) async throws -> TeamFile {
        try Self.uploads.take(member.user.id, now: call.services.now)
        let reservation = try Self.transfers.reserve(Attachments.sizeLimit, for: member.user.id)
        defer { withExtendedLifetime(reservation) {} }
        let name = try await call.services.masked(FileType.safeName(call.query["name"] ?? "")) { $0.fileName($1) }
        let given = try await call.bytes(limit: Attachments.sizeLimit)
        let type = try FileType.of(name: name, content: given).contentType
        try await VirusScanner.admit(given, call.services)
        let content = try await TextFileMasking.admit(given, call.services)
        let file = TeamFile(id: Signer.randomID(), name: name, contentType: type, size: content.count)
        try await files.store(file, content: content, by: member)
        return file
    }
}
