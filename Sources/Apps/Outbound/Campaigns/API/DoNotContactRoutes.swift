import AppCore
import Channels
import Database
import Foundation
import JSONDocuments
import TandemSDK
import TextFiles

/// The entries of a do-not-contact list.
struct DoNotContactRoutes: Sendable {
    private struct DoNotContactEntry: APIModel {
        static let rules = [
            "address": FieldRule(note: "Absent after an erasure. The entry still applies."),
            "source": FieldRule(note: "user:ID, import:ID or campaign:ID."),
        ]
        let id: String
        let address: String?
        let expiresAt: Date?
        let source: String
        let time: Date
    }

    private struct NewDoNotContactEntries: APIModel {
        static let rules = [
            "addresses": FieldRule(.text(3...320), note: "Phone numbers and email addresses.", count: 1...1_000),
            "expiresAt": FieldRule(note: "By default never. It does not shorten an entry that exists."),
        ]
        let addresses: [String]
        let expiresAt: Date?
    }

    let stores: CampaignStores

    var routes: [Route] {
        let (path, change) = ("/do-not-contact-lists/{id}", Access.permission(.changeDoNotContact))
        return [
            Route(
                .get, "\(path)/entries", "List the entries of a do-not-contact list",
                access: .permission(.readContacts), query: [Route.search] + Route.paging, handler: list),
            Route(
                .post, "\(path)/entries", "Add numbers and addresses to a do-not-contact list", access: change,
                handler: add),
            Route(
                .post, "\(path)/imports", "Add the numbers and addresses of a CSV file", access: change, input: .bytes,
                handler: upload),
            Route(
                .delete, "\(path)/entries/{entry}", "Delete an entry of a do-not-contact list", access: change,
                handler: delete),
        ]
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<DoNotContactEntry> {
        let list = try await stores.doNotContact.document(call["id"], for: user)
        var matches: SQL = "true"
        if let text = call.query["q"]?.nonBlank {
            let address = try? await stores.address(text, country: list.country, at: "")
            matches = address.map { "id = \($0.digest)" } ?? "address ILIKE \(SQL.containing(text))"
        }
        let rows = try await call.services.database.query(
            """
            SELECT * FROM do_not_contact WHERE list = \(call["id"]) AND id > \(call.query["cursor"] ?? "") AND \(sql: matches)
            ORDER BY id LIMIT \(call.limit + 1)
            """)
        let items = try rows.map {
            try DoNotContactEntry(
                id: $0.get("id"), address: $0.optional("address"), expiresAt: $0.optional("expires_at"),
                source: $0.get("source"), time: $0.get("time"))
        }
        return ItemList(items, limit: call.limit, cursor: \.id)
    }

    @Sendable private func add(
        _ call: Call, _ user: Principal, _ input: NewDoNotContactEntries
    ) async throws -> NoContent {
        let list = try await stores.doNotContact.document(call["id"], for: user)
        let country = try await stores.country(or: list.country)
        var entries: [(String, Date?)] = []
        for (index, text) in input.addresses.enumerated() {
            entries.append(
                (try await stores.address(text, country: country, at: "/addresses/\(index)"), input.expiresAt))
        }
        try await DoNotContactList.add(
            entries, to: call["id"], source: "user:\(user.id)", now: call.services.now, in: call.services.database)
        return NoContent()
    }

    @Sendable private func upload(_ call: Call, _ user: Principal) async throws -> ListImport {
        let list = try await stores.doNotContact.document(call["id"], for: user)
        let country = try await stores.country(or: list.country)
        return try await CSVUpload.transaction(call.services) { transaction in
            var file = DoNotContactFile(country: country)
            // A file without a header shows its delimiter by the addresses that it separates.
            let stream = CSVStream(required: []) {
                CSVUpload.isHeading($0) || (try? ContactReader.address($0, country: country)) != nil
            }
            try await CSVUpload.read(call, with: stream) { records, stream in
                let entries = file.read(records, of: stream)
                try await DoNotContactList.add(
                    entries, to: call["id"], source: "import:\(user.id)", now: call.services.now, in: transaction)
            }
            let result = file.result
            guard result.added + result.refused > 0 else {
                throw Problem.unreadable(TextFileError("the file has no phone number or email address"))
            }
            return result
        }
    }

    @Sendable private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await user.requireOwn(stores.doNotContact.document(call["id"], for: user))
        try await call.services.database.transaction { transaction in
            let rows = try await transaction.query(
                "DELETE FROM do_not_contact WHERE list = \(call["id"]) AND id = \(call["entry"]) RETURNING 1")
            guard !rows.isEmpty else { throw Problem.notFound("such entry") }
            try await AuditLog.record(
                kind: "do-not-contact-entries", id: call["id"], before: ["entry": .text(call["entry"])], after: nil,
                by: user,
                at: call.services.now, in: transaction)
        }
        return NoContent()
    }
}
