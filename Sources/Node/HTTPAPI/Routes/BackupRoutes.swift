import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// Backups: reads a cluster's long-lived data page by page, and restores it to a new cluster. Keys are read separately.
enum BackupRoutes {
    private static let path = "\(Route.base)/cluster/backups"
    private static let gapKind = "gap"
    private static let places = PositionCursor(numbers: "0[0-5]0[01][0-9a-f]{32}")
    private static let cursor = Route.QueryParameter(
        name: "cursor", schema: .text(1...1_000), note: "The previous page's nextCursor.")

    static let routes: [Route] = [
        Route(
            method: "GET", template: path, summary: "Read the next page of a backup", roles: [.admin],
            query: [
                places.parameter,
                .init(
                    name: "skipUnreadable", schema: .choice(["true", "false"]),
                    note: "Leaves out and names damaged entities, instead of failing."),
            ],
            answers: [
                .init(
                    status: 200, note: "A page, which can be empty. The last page has no nextCursor.",
                    schema: .backup("BackupRecordPage", .backupRecord, UnreadableItems.field))
            ], handler: read),
        Route(
            method: "GET", template: "\(path)/keys", summary: "Read the next page of a backup's decryption keys",
            roles: [.admin], query: [cursor],
            answers: [
                .init(
                    status: 200, note: "A page of keys, without those of customers whose erasure was requested.",
                    schema: .backup(
                        "BackupKeysPage", .backupKeys,
                        .optional(
                            "lastErasure", .lastErasure,
                            "Only on the first page. Send it back to confirm that the keys are stored.")))
            ], handler: readKeys),
        Route(
            method: "GET", template: "\(path)/redactions", summary: "Read the next page of redactions for the key file",
            roles: [.admin], query: [RedactionRoutes.cursor],
            answers: [
                .init(
                    status: 200, note: "Restore these records after those of any older backup.",
                    schema: .backup("BackupRedactionPage", .backupRecord))
            ], handler: readRedactions),
        Route(
            method: "POST", template: "\(path)/keys/written",
            summary: "Confirm that the downloaded keys have replaced all older copies",
            roles: [.admin],
            body: .json(
                .object(
                    "WrittenKeysInput",
                    [.required("lastErasure", .lastErasure, "The value from the first page of keys.")])),
            answers: [.init(status: 204, note: "Erasures that waited for these keys are done.", schema: nil)],
            handler: wroteKeys),
        Route(
            method: "POST", template: path, summary: "Restore records of a backup", roles: [.admin],
            body: .lines(.restoredRecord), bodyLimit: Schema.backupBytes,
            answers: [
                .init(
                    status: 200,
                    note: "A result for each line: 201 restored, 200 already present and unchanged, 410 erased.",
                    schema: .lineResult, contentType: Route.jsonLines)
            ], handler: restore),
    ]

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let place = try places.place(in: request.query) { try BackupPlace(decoding: $0) }
        if place == nil {
            try await services.auditAttempt("backup", "read", by: request)
            services.logger.notice("a backup is read", metadata: ["tandem.by": "\(request.principal.subject)"])
        }
        let unreadable = UnreadableItems(isStrict: request.query["skipUnreadable"] != "true")
        let reader = BackupReader(services.system, auditExpiry: services.auditExpiry) { try unreadable.add($0) }
        let (records, next) = try await reader.page(after: place ?? .start)
        // On the last page, because reading the others may have uncovered a gap.
        let gaps = next == nil ? try await gapRecords(naming: unreadable, services) : []
        // Read after the records, since the version floor may have risen meanwhile.
        let format = services.node.format
        let items = records.map { view($0, format) } + gaps
        return try await page(
            items, format, next.map { PositionCursor.text($0.encoded) }, unreadable: unreadable.json, services)
    }

    /// Returns a record for each gap, whose content is the number of shards. Only the cluster's own gaps count as
    /// unreadable, because it never had the data of an inherited one.
    private static func gapRecords(
        naming unreadable: UnreadableItems, _ services: APIServices
    ) async throws -> [JSONValue] {
        let own = try await services.node.archiveGaps()
        for name in own { try unreadable.add(name) }
        let inherited = try await InheritedGaps(services: services).load()
        return (own.map { ($0, services.node.map.shardCount) } + inherited.map { ($0.gap.name, $0.shardCount) }).map {
            [
                "kind": .text(gapKind), "id": .text($0), "content": .text(Base64URL.encode(Array("\($1)".utf8))),
                "format": .integer(Int64(FormatVersion.v25.rawValue)),
            ]
        }
    }

    private static func restoreGap(_ line: APIRequest, _ services: APIServices) async throws -> Bool {
        try services.require(.v25, for: "a gap")
        let content = String(decoding: Base64URL.decode(line.body["content"]?.text ?? "") ?? [], as: UTF8.self)
        guard let count = UInt32(content), let gap = InheritedGap(name: line.body["id"]?.text ?? "", shardCount: count)
        else { throw Problem.invalid("/id", "is not the name of a gap") }
        return try await InheritedGaps(services: services).add(gap, by: line.principal.subject)
    }

    private static func readKeys(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let cursor = request.query["cursor"]
        if cursor == nil { try await services.auditAttempt("backup", "keysRead", by: request) }
        // Before any key leaves: from now on erasures wait for the file.
        let last = cursor == nil ? try await services.system.erasures.recordKeysRead().last : nil
        let (keys, next) = try await BackupReader(services.system).keys(after: cursor ?? "")
        let items = keys.map { holder, keys -> JSONValue in
            .fields([
                "customer": holder.customer.map { .text($0.key) },
                "conversation": holder.conversation.map { .text($0.key) },
                "keys": .text(Base64URL.encode(keys.encoded)),
            ])
        }
        // Keys are still encoded as in format 23, so the newest file of keys also opens old backups in an old release.
        return try await page(items, .v23, next, lastErasure: last, services)
    }

    private static func readRedactions(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (views, next) = try await Redactor(services.system)
            .conversations(after: request.query["cursor"] ?? "", limit: RedactionRoutes.pageLength)
        let items = views.flatMap(BackupRecord.redactions).map { view($0, .v25) }
        return try await page(items, services.node.format, next, services)
    }

    private static func wroteKeys(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let last = UInt64(clamping: request.body["lastErasure"]?.integer ?? 0)
        try await services.auditAttempt(
            "backup", "keysConfirmed", [.init("lastErasure", .number(Double(last)))], by: request)
        guard try await services.system.erasures.recordKeysWritten(at: last) else {
            throw Problem.conflict("These are not the newest keys that were read and written; read them again")
        }
        return .noContent
    }

    private static func page(
        _ items: [JSONValue], _ format: FormatVersion, _ next: String?, lastErasure: UInt64? = nil,
        unreadable: JSONValue? = nil, _ services: APIServices
    ) async throws -> APIAnswer {
        let origin = try await services.centre().origin
        let store = try await KeyStore(services.system).origin()
        return APIAnswer(
            200,
            .fields([
                "cluster": .text(origin == 0 ? "" : "\(origin)-\(store)"), "items": .list(items),
                "format": .integer(Int64(format.rawValue)),
                "nextCursor": next.map { .text($0) }, "asOf": .time(services.now), "unreadable": unreadable,
                "lastErasure": lastErasure.map { .integer(Int64(clamping: $0)) },
            ]))
    }

    static func view(_ record: BackupRecord, _ format: FormatVersion) -> JSONValue {
        .fields([
            "kind": .text(record.kind.rawValue), "id": .text(record.id),
            "customer": record.holder?.customer.map { .text($0.key) },
            "conversation": record.holder?.conversation.map { .text($0.key) },
            "content": .text(Base64URL.encode(record.content)),
            "format": format > .v23 ? .integer(Int64(format.rawValue)) : nil,
        ])
    }

    private static func restore(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let writer = BackupWriter(services.system, author: services.author(of: request))
        // The file of keys that is being restored may still have customers who were erased here.
        let forgotten = Set(try await services.system.erasures.recordKeysRead().erasures.flatMap(\.customers))
        let batch = LineBatch(thing: "a record", schema: .restoredRecord) { line in
            try requireFormat(of: line.body, services)
            if line.body["kind"]?.text == gapKind { return (try await restoreGap(line, services) ? 201 : 200, nil) }
            let (record, keys) = try record(line.body)
            let gone = Problem.gone("Its customer was forgotten")
            if record.holder?.customer.map(forgotten.contains) ?? false { throw gone }
            let isUnprotected = line.body["format"]?.integer == 24 ? try await lacksProtection(record, services) : false
            if isUnprotected { try await services.system.erasures.awaitProtections() }
            let outcome = try await CallContext.$current.withValue(line.context(keyed: true)) {
                try await writer.restore(record, keys: keys)
            }
            // A transfer that began in between has not found the conversation.
            if isUnprotected { try await services.system.erasures.awaitProtections() }
            switch outcome {
            case .restored: return (201, nil)
            case .known: return (200, nil)
            case .forgotten: throw gone
            case .refused(let reason): throw Problem.invalid("/content", "cannot be restored: \(reason)")
            }
        }
        let lines = try batch.lines(of: request)
        try await services.auditAttempt(
            "backup", "restoreRequested", [.init("records", .number(Double(lines.count)))], by: request)
        return await batch.answer(lines, request)
    }

    /// A backup of format 24 has its protections in the applications' part, which is restored later.
    private static func lacksProtection(_ record: BackupRecord, _ services: APIServices) async throws -> Bool {
        guard record.kind == .conversation, services.node.format >= .v25 else { return false }
        return try await services.system.conversation(ConversationID(record.id)).view() == nil
    }

    private static func requireFormat(of record: JSONValue, _ services: APIServices) throws(Problem) {
        guard let number = record["format"]?.integer else { return }
        guard let format = FormatVersion(rawValue: UInt32(clamping: number)) else {
            throw Problem.invalid("/format", "is \(number), and this release reads \(FormatRange.ours)")
        }
        try services.require(format, for: "a backup of format \(format)")
    }

    private static func record(_ body: JSONValue) throws(Problem) -> (BackupRecord, CustomerKeys?) {
        guard let kind = BackupRecord.Kind(rawValue: body["kind"]?.text ?? ""),
            let content = Base64URL.decode(body["content"]?.text ?? "")
        else { throw Problem.invalid("/content", "is no base64 for URLs") }
        let holder: KeyHolder? =
            body["customer"]?.text.map { .customer(CustomerID($0)) }
            ?? body["conversation"]?.text.map { .conversation(ConversationID($0)) }
        let record = BackupRecord(kind, id: body["id"]?.text ?? "", holder: holder, content: content)
        guard let text = body["keys"]?.text else { return (record, nil) }
        guard let keys = Base64URL.decode(text).flatMap({ try? CustomerKeys(decoding: $0) }) else {
            throw Problem.invalid("/keys", "are no keys")
        }
        return (record, keys)
    }
}
