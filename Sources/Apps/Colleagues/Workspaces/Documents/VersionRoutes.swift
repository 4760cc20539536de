import AppCore
import FileStorage
import Hummingbird
import JSONDocuments
import MessageStore

/// Uploads, downloads and restores the versions of documents.
struct VersionRoutes: Sendable {
    private struct WorkspaceDocumentBase: APIModel {
        static let rules = ["base": FieldRule(.integer(1...1 << 30), note: baseNote)]
        let base: Int
    }

    /// Debian's clamd scans no more than this by default.
    private static let sizeLimit = 25 << 20
    private static let baseNote = "The version that this one replaces. If it is not the current one, the status is 409."
    private static let uploads = RateLimiter(600, per: 600, of: "uploads")
    private static let transfers = TransferBudget(total: 300 << 20, perClient: 100 << 20)

    let services: Services
    let groups: StaffGroups

    private var store: VersionStore { VersionStore(services: services) }
    private var documents: DocumentStore { DocumentStore(services: services) }

    var routes: [Route] {
        let path = "/workspace-documents/{id}/versions"
        let versionQuery: [Schema.Field] = [
            .required("base", .integer(1...1 << 30), Self.baseNote), .optional("comment", .text(0...500)),
        ]
        return [
            Route(
                .post, "/workspaces/{id}/documents", "Upload a new document", access: groups.access,
                query: Attachments.uploadQuery, input: .bytes, statuses: [201], handler: create),
            Route(.get, path, "List a document's versions, newest first", access: groups.access) { call, member in
                ItemList(try await store.versions(of: documents.document(call["id"], for: member)))
            },
            Route(
                .post, path, "Upload a new version", access: groups.access,
                query: Attachments.uploadQuery + versionQuery, input: .bytes, statuses: [201], handler: add),
            Route(
                .get, path + "/{number}", "Download a version", access: groups.access,
                query: [.optional("preview", .choice(["true", "false"]), "Leaves your copyVersion as it is.")],
                output: .bytes, handler: download),
            Route(.post, path + "/{number}/restore", "Make an earlier version the newest", access: groups.access) {
                (call: Call, member: DocumentUser, input: WorkspaceDocumentBase) in
                try await store.restore(Int(call["number"]) ?? 0, of: call["id"], replacing: input.base, by: member)
            },
            Route(.delete, path + "/{number}", "Delete an earlier version permanently", access: groups.access) {
                call, member in
                try await store.delete(Int(call["number"]) ?? 0, of: call["id"], by: member)
                return NoContent()
            },
        ]
    }

    @Sendable private func create(_ call: Call, _ member: DocumentUser) async throws -> WorkspaceDocument {
        let workspace = try await WorkspaceStore(services: services)
            .workspace(call["id"], for: member, in: services.database)
        try WorkspaceRole.editor.require(of: workspace.role, in: "workspace")
        return try await receive(call, from: member) { name, content in
            try await store.create(name, content: content, in: workspace.id, by: member)
        }
    }

    @Sendable private func add(_ call: Call, _ member: DocumentUser) async throws -> WorkspaceDocument {
        let document = try await documents.document(call["id"], for: member)
        try WorkspaceRole.editor.require(of: document.role, in: "document")
        let comment = try await services.masked(call.query["comment"] ?? "").nonBlank
        let base = call.query["base"].flatMap { Int($0) } ?? 0
        return try await receive(call, from: member) { name, content in
            try await store.add(content, named: name, comment: comment, to: document.id, replacing: base, by: member)
        }
    }

    private func receive(
        _ call: Call, from member: DocumentUser, _ save: (DocumentName, [UInt8]) async throws -> WorkspaceDocument
    ) async throws -> WorkspaceDocument {
        try Self.uploads.take(member.user.id, now: services.now)
        let reservation = try Self.transfers.reserve(Self.sizeLimit, for: member.user.id)
        defer { withExtendedLifetime(reservation) {} }
        return try await save(DocumentName(call.query["name"] ?? "", services), call.bytes(limit: Self.sizeLimit))
    }

    @Sendable private func download(_ call: Call, _ member: DocumentUser) async throws -> Response {
        let document = try await documents.document(call["id"], for: member)
        let written = PictureCopy.original(of: call["number"])
        let number = Int(written) ?? 0
        let file = try await store.file(ofVersion: number, of: document, in: services.database)
        let reservation = try Self.transfers.reserve(file.size, for: member.user.id)
        guard written == call["number"] else {
            return try await Attachments(services).response(
                with: file.id + call["number"].dropFirst(written.count), name: document.name, type: file.contentType,
                holding: reservation)
        }
        guard let content = try await services.files.get(file.id) else {
            throw Problem.notFound("file of this version")
        }
        if call.query["preview"] != "true" {
            try await store.noteCopy(of: document.id, version: number, by: member, in: services.database)
        }
        return Response(file: document.name, type: file.contentType, body: ResponseBody(content, holding: reservation))
    }
}
