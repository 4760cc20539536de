import AppCore
import Database
import Hummingbird
import Imports

/// Imports and exports do-not-contact lists.
struct DoNotContactFileRoutes: Sendable {
    let stores: CampaignStores

    var routes: [Route] {
        [
            Route(
                importing: "/do-not-contact-lists/{id}/imports",
                "Add the numbers and addresses of a CSV file or a workbook", access: .permission(.changeDoNotContact),
                handler: upload),
            Route(
                .get, "/do-not-contact-lists/{id}/export", "Download a do-not-contact list as CSV",
                access: .permission(.readContacts), output: .bytes, handler: export),
        ]
    }

    @Sendable private func upload(_ call: Call, _ user: Principal, _ run: ImportRun) async throws -> ListImport? {
        let list = try await stores.doNotContact.document(call["id"], for: user)
        let now = call.services.now
        let rows = try await run.open(DoNotContactImporter(country: stores.country(or: list.country), now: now))
        var entryCount = 0
        try await run.transaction { transaction in
            let store = DoNotContactStore(list: call["id"], database: transaction)
            let seen = run.isDryRun ? try await DryRunKeys(in: transaction) : nil
            var notes = try await ImportNotes(of: store.list, call.services, in: transaction)
            func save(_ entries: [DoNotContactStore.NewEntry]) async throws -> [String: Bool] {
                entryCount += entries.count
                guard let seen else {
                    let changed = try await store.save(
                        entries, source: ImportNotes.sourcePrefix + user.id, now: now, hub: call.services.hub)
                    try await notes.add(changed.keys)
                    return changed
                }
                let first = try await seen.insert(entries.map(\.id))
                return try await store.predict(entries.filter { first.contains($0.id) })
            }
            _ = try await save(rows.importer.leading.entries)
            try await rows.store { records in
                var changes = try await save(records.flatMap(\.entries))
                return records.map { record in
                    let areNew = record.entries.compactMap { changes.removeValue(forKey: $0.id) }
                    if let refusal = record.refusal { return .refused(refusal) }
                    return areNew.isEmpty ? .unchanged : areNew.contains(true) ? .created : .updated
                }
            }
            guard rows.importer.hasFoundAddresses || run.report.counts.skipped > 0 else {
                throw run.refuse("the file has no phone number or email address")
            }
            try await notes.finish()
        }
        let ignored = rows.importer.ignoredColumns(of: rows.file)
        run.report.ignoredColumns = ignored.map { rows.file.table.columns[$0.position - 1].name }
        var result = ListImport(run.report)
        result.added = entryCount
        result.updated = 0
        result.ignoredColumns = ignored
        return result
    }

    @Sendable private func export(_ call: Call, _ user: Principal) async throws -> Response {
        _ = try await stores.doNotContact.document(call["id"], for: user)
        let store = DoNotContactStore(list: call["id"], database: call.services.database)
        return Response(
            csv: call["id"], header: DoNotContactEntry.header, after: "", position: \DoNotContactEntry.id,
            page: store.exportPage, cells: \.cells)
    }
}
