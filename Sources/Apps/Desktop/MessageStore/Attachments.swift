import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import TandemSDK

package struct StoredFile: APIModel {
    package static let rules = [
        "url": FieldRule(note: "The reference to put into a message's attachments. It cannot be fetched.")
    ]

    package let id: String
    package let name: String
    package let contentType: String
    package let size: Int
    package let url: String
}

extension StoredFile {
    /// A file whose content will be stored under this id later.
    package init(reserving id: String, name: String, contentType: String) {
        self.init(id: id, name: name, contentType: contentType, size: 0, url: Attachments.referencePrefix + id)
    }
}

/// Files in conversations. A message holds only a reference; each read of the file is authorised through its
/// conversation.
package struct Attachments: Sendable {
    private struct Record: Decodable {
        let id: String
        let name: String
        let contentType: String
        let size: Int

        var url: String { Attachments.referencePrefix + id }
    }

    package static let sizeLimit = 10 << 20
    /// The query of an upload.
    package static let uploadQuery: [Schema.Field] = [
        .required("name", .text(1...255), "The file's name, with its extension.")
    ]

    /// The cluster accepts only https addresses, and the top-level domain `invalid` never resolves (RFC 2606).
    package static let referencePrefix = "https://files.tandem.invalid/"
    private static let discardKind = "files.discard"
    /// A file that no conversation uses is deleted after this long.
    private static let unusedLifetime: TimeInterval = 86_400

    private static let transfers = TransferBudget(total: 200 << 20, perClient: 60 << 20)

    let services: Services

    package init(_ services: Services) { self.services = services }

    /// Returns the id of the file that an attachment refers to, or nil for an outside address.
    package static func fileID(of attachment: Attachment) -> String? {
        attachment.url.hasPrefix(referencePrefix) ? String(attachment.url.dropFirst(referencePrefix.count)) : nil
    }

    /// Stores the body of an upload request.
    /// - Parameter client: the user or address whose limit on transfers applies.
    package func upload(
        _ call: Call, owner: String, client: String, allowing groups: [FileType.Group] = FileType.Group.allCases
    ) async throws -> StoredFile {
        // The length of a compressed body says nothing about the memory that it needs.
        let length = call.request.headers.contains(.contentEncoding) ? nil : call.request.headers[.contentLength]
        let announced = length.flatMap { Int($0) } ?? Self.sizeLimit
        let reservation = try Self.transfers.reserve(min(max(announced, 0), Self.sizeLimit), for: client)
        defer { withExtendedLifetime(reservation) {} }
        let name = FileType.safeName(call.query["name"] ?? "")
        let content = try await call.bytes(limit: Self.sizeLimit)
        let type = try FileType.of(name: name, content: content, allowing: groups).contentType
        try await VirusScanner.admit(content, services)
        let masked = try await TextFileMasking.admit(content, services)
        return try await store(masked, name: name, type: type, owner: owner, lifetime: Self.unusedLifetime)
    }

    /// Stores a file whose name and type the caller has checked. The caller must scan it before it is linked.
    /// A card number in the name is masked.
    /// - Parameter lifetime: the file is deleted after this long, unless a conversation uses it.
    package func store(
        _ content: [UInt8], name: String, type: String, owner: String, lifetime: TimeInterval,
        id: String = Signer.randomID()
    ) async throws -> StoredFile {
        let name = try await services.masked(name) { $0.fileName($1) }
        let now = services.now
        // The row and its clean-up come first, so that no stored content is ever unaccounted for.
        try await services.jobs.schedule(
            Self.discardKind, key: id, at: now + lifetime,
            with: "INSERT INTO files VALUES (\(id), \(owner), \(name), \(type), \(content.count), \(now))")
        try await services.files.put(content, key: id)
        guard try await !services.database.query("SELECT FROM files WHERE id = \(id)").isEmpty else {
            try await services.jobs.schedule(Self.discardKind, key: id, at: now)
            throw Problem.conflict("The sender's data was erased during the upload.")
        }
        return StoredFile(id: id, name: name, contentType: type, size: content.count, url: Self.referencePrefix + id)
    }

    /// Returns the attachments for files that `owner` has uploaded.
    /// - Throws: a 422 ``Problem`` at `/files/N` for any other id.
    package func attachments(_ ids: [String], of owner: String) async throws -> [Attachment] {
        guard !ids.isEmpty else { return [] }
        let files: [Record] = try await services.database.query(
            "SELECT * FROM files WHERE id = ANY(\(ids)) AND owner = \(owner)"
        ).decode()
        return try ids.enumerated().map { index, id in
            guard let file = files.first(where: { $0.id == id }) else {
                throw Problem.invalid("/files/\(index)", "is not a file that you uploaded in the last 24 hours")
            }
            return Attachment(name: file.name, contentType: file.contentType, url: file.url)
        }
    }

    /// Returns those of these files that belong to the conversation, in the order of `ids`.
    package func files(_ ids: [String], in conversation: String) async throws -> [StoredFile] {
        guard !ids.isEmpty else { return [] }
        return try await services.database.query(
            """
            SELECT * FROM files JOIN conversation_files ON file = id
            WHERE id = ANY(\(ids)) AND conversation = \(conversation)
            ORDER BY array_position(\(ids)::text[], id)
            """
        ).decode(Record.self).map {
            StoredFile(id: $0.id, name: $0.name, contentType: $0.contentType, size: $0.size, url: $0.url)
        }
    }

    /// Lets the readers of a conversation read these files.
    package func link(_ ids: [String], to conversation: String) async throws {
        guard !ids.isEmpty else { return }
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO conversation_files SELECT id, \(conversation) FROM files WHERE id = ANY(\(ids))
                ON CONFLICT DO NOTHING
                """)
        }
    }

    /// Takes these files from a conversation, and deletes them unless another one has them too.
    package func remove(_ ids: [String], from conversation: String, in transaction: Transaction) async throws {
        guard !ids.isEmpty else { return }
        let unlinked = try await transaction.query(
            "DELETE FROM conversation_files WHERE conversation = \(conversation) AND file = ANY(\(ids)) RETURNING file")
        try await deleteUnused(ids: unlinked.map { try $0.get("file") }, in: transaction)
    }

    /// Deletes the files with these ids or owners that no conversation uses. The contents go before the commit, so that
    /// a repetition after a failure still finds their rows.
    package func deleteUnused(ids: [String] = [], owners: [String] = [], in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            """
            DELETE FROM files WHERE (id = ANY(\(ids)) OR owner = ANY(\(owners)))
                AND NOT EXISTS (SELECT FROM conversation_files WHERE file = files.id) RETURNING id
            """)
        if !rows.isEmpty { try await transaction.fence() }
        for id: String in try rows.map({ try $0.get("id") }) {
            try await services.files.delete(id)
            try await services.jobs.delete(Self.discardKind, keys: [id], in: transaction)
        }
    }

    /// Returns the export query for the files of these owners that no conversation uses.
    package static func exportUnused(owners: [String], limit: Int) -> SQL {
        """
        SELECT json_build_object('name', name, 'contentType', content_type, 'size', size, 'time', created_at) AS item
        FROM files WHERE owner = ANY(\(owners)) AND NOT EXISTS (SELECT FROM conversation_files WHERE file = files.id)
        ORDER BY created_at LIMIT \(limit)
        """
    }

    /// Returns the content of a stored file, or of a ``PictureCopy``. The caller must have checked the right to read it.
    package func content(of id: String) async throws -> [UInt8]? {
        guard let copy = PictureCopy(id: id) else { return try await services.files.get(id) }
        return try await copy.content(services)
    }

    /// Returns the download of ``content(of:)``.
    /// - Parameters:
    ///   - name: of the stored file.
    ///   - type: of the stored file.
    package func response(
        with id: String, name: String, type: String, holding reservation: TransferBudget.Reservation
    ) async throws -> Response {
        let isCopy = PictureCopy(id: id) != nil
        guard let content = try await content(of: id) else {
            guard isCopy else { throw Problem.notFound("file '\(id)'") }
            throw Problem(
                422, "file-refused", "The file is refused",
                "The file is no picture, or is damaged or too large to be converted. Download the original.")
        }
        return Response(
            file: isCopy ? PictureCopy.name(for: name) : name, type: isCopy ? PictureCopy.contentType : type,
            body: ResponseBody(content, holding: reservation))
    }

    /// Returns a file that belongs to `owner` or to one of `conversations`, in a form that a browser never runs.
    package func download(
        _ id: String, conversations: [String], owner: String? = nil, client: String
    ) async throws -> Response {
        let rows = try await services.database.query(
            """
            SELECT * FROM files WHERE id = \(PictureCopy.original(of: id)) AND (owner = \(owner) OR EXISTS (
                SELECT FROM conversation_files WHERE file = files.id AND conversation = ANY(\(conversations))))
            """)
        guard let file = try rows.first?.decode(Record.self) else { throw Problem.notFound("file '\(id)'") }
        let reservation = try Self.transfers.reserve(file.size, for: client)
        return try await response(with: id, name: file.name, type: file.contentType, holding: reservation)
    }

    var discardJob: JobKind {
        JobKind(Self.discardKind, .atLeastOnce(attempts: 20)) { job in
            for keeper in services.providers(of: (any FileKeeper.Type).self)
            where try await keeper.keeps(file: job.key, in: services.database) {
                return .done
            }
            // The row goes first, which stops anything from linking the file; a retry then finds no row and goes on.
            try await services.database.query(
                """
                DELETE FROM files WHERE id = \(job.key) AND NOT EXISTS (SELECT FROM conversation_files
                    WHERE file = files.id)
                """)
            if try await services.database.query("SELECT FROM files WHERE id = \(job.key)").isEmpty {
                try await services.files.delete(job.key)
            }
            return .done
        }
    }
}

extension ResponseBody {
    /// Writes a download in parts, so that a slow client holds no second copy of it.
    package init(_ content: [UInt8], holding reservation: TransferBudget.Reservation) {
        let size = 128 << 10
        self.init(contentLength: content.count) { writer in
            defer { withExtendedLifetime(reservation) {} }
            for start in stride(from: 0, to: content.count, by: size) {
                try await writer.write(ByteBuffer(bytes: content[start...].prefix(size)))
            }
            try await writer.finish(nil)
        }
    }
}
