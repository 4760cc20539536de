import AppCore
import Database
import Imports
import JSONDocuments
import Tables
import TandemSDK

/// Previews and imports files of contacts.
struct ContactFileRoutes: Sendable {
    private struct ContactFilePreview: APIModel {
        static let rules = [
            "columns": FieldRule(note: "A proposal for a new list."),
            "rows": FieldRule(note: "The first ten, as they are written."),
            "mapping": FieldRule(note: "With a list: the heading of each column that the file has."),
            "contacts": FieldRule(note: "With a list: the first ten, as they would be stored."),
            "result": FieldRule(note: "With a list: the good and bad rows in this part of the file."),
        ]
        let headings: [String]
        let rows: [[String]]
        let columns: [ContactList.Column]
        var mapping: [String: String] = [:]
        var contacts: [[String: String]] = []
        var result = ListImport()
    }

    private static let previewQuery: [Schema.Field] = [
        .optional("list", .identifier),
        .optional("country", .text(2...2), "Without a list: of national numbers, as DE."),
        .optional("columns", .text(2...16_000), "Without a list: its columns as JSON, in place of the proposal."),
    ]
    private static let repetition = ImportOutcome.refused(RowRefusal("The row repeats an earlier row, or its key."))

    let stores: CampaignStores

    var routes: [Route] {
        [
            Route(
                importing: "/contact-file-previews", "Read a file of contacts without storing it, and propose columns",
                access: .permission(.changeContacts), query: Self.previewQuery, isPreview: true, handler: preview),
            Route(
                importing: "/contact-lists/{id}/imports", "Add the contacts of a CSV file or a workbook",
                access: .permission(.changeContacts), handler: upload),
        ]
    }

    @Sendable private func upload(_ call: Call, _ user: Principal, _ run: ImportRun) async throws -> ListImport? {
        let list = try await stores.lists.document(call["id"], for: user)
        try user.requireOwn(list)
        let rows = try await run.open(importer(for: list, country: list.country, user))
        try await run.transaction { transaction in
            guard !run.isDryRun else { return try await predict(rows, for: call["id"], run, in: transaction) }
            let began = call.services.now
            let store = try await ContactStore(list: call["id"], in: transaction)
            var hasWithdrawn = false
            try await rows.store { contacts in
                hasWithdrawn = hasWithdrawn || contacts.contains { !$0.isCallable }
                return try await store.save(contacts, first: false, at: began).map { saved in
                    saved.map { $0.isNew ? .created : .updated } ?? Self.repetition
                }
            }
            if hasWithdrawn, list.names(of: .key).isEmpty { try await store.stopPredecessors() }
            try await RepeatedAddresses.report(among: store.listWithBatch, to: run, in: transaction)
            try await store.recordLeaders(of: list)
            try await store.close(call.services)
        }
        return ListImport(run.report)
    }

    @Sendable private func preview(
        _ call: Call, _ user: Principal, _ run: ImportRun
    ) async throws -> ContactFilePreview? {
        let list = try await previewedList(call, user)
        let importer = try await importer(for: list, country: list?.country ?? call.query["country"], user)
        let rows = try await run.open(importer, despiteErrors: true)
        try await run.transaction { try await predict(rows, for: call.query["list"] ?? "", run, in: $0) }
        let table = rows.file.table
        var preview = ContactFilePreview(
            headings: table.columns.map(\.name),
            rows: table.firstRecords.filter { $0.line > table.headerLine ?? 0 }.prefix(10).map { $0.cells.map(\.text) },
            columns: ContactList.Column.proposed(for: rows.file))
        guard list != nil else { return preview }
        preview.mapping = rows.file.mapping.compactMapValues { $0.first.map { table.columns[$0].name } }
        preview.contacts = run.report.preview.prefix(10).map(\.values)
        preview.result = ListImport(run.report)
        preview.result.added += preview.result.updated
        preview.result.updated = 0
        return preview
    }

    /// - Parameter list: nil takes the columns that the file suggests.
    private func importer(for list: ContactList?, country: String?, _ user: Principal) async throws -> ContactImporter {
        let services = stores.services
        var importer = ContactImporter(list?.columns, country: try await stores.country(or: country), now: services.now)
        guard list?.names(of: .owner).isEmpty != true else { return importer }
        var cursor: String?
        repeat {
            let page = try await services.cluster.client(forChannel: Campaigns.name).agents(after: cursor)
            for agent in page.items where user.sees(agent.division?.nonBlank) {
                importer.owners.add(person: agent.id, name: agent.name)
            }
            cursor = page.nextCursor
        } while cursor != nil
        return importer
    }

    /// Returns the stored list that the query names, or the one that it describes.
    private func previewedList(_ call: Call, _ user: Principal) async throws -> ContactList? {
        if let problem = ContactList.problems(ofCountry: call.query["country"]).first {
            throw Problem.malformed("The query parameter 'country' \(problem.detail).")
        }
        if let id = call.query["list"] { return try await stores.lists.document(id, for: user) }
        guard let text = call.query["columns"] else { return nil }
        guard let columns = try? JSONParser.parse(Array(text.utf8)) else {
            throw Problem.malformed("The query parameter 'columns' must be a JSON list.")
        }
        return try ContactList(json: ["name": "Preview", "columns": columns])
    }

    private func predict(
        _ rows: ImportRows<ContactImporter>, for list: String, _ run: ImportRun, in transaction: Transaction
    ) async throws {
        let seen = try await DryRunKeys(in: transaction)
        try await rows.store { contacts in
            let keys = contacts.map(\.key)
            var first = try await seen.insert(keys, addresses: contacts.map(\.addresses))
            let known = try await ContactStore.known(keys, of: list, in: transaction)
            return keys.map { first.remove($0) == nil ? Self.repetition : known.contains($0) ? .updated : .created }
        }
        try await RepeatedAddresses.report(among: seen.merged(into: list), to: run, in: transaction)
    }
}
