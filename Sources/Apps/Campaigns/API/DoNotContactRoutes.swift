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

    /// The roles that a header gives to columns.
    private struct Columns {
        /// Parts of the headings of columns whose digits are no phone numbers.
        private static let otherHeadings = [
            "zip", "postcode", "postal", "plz", "street", "date", "datum", "amount", "balance", "customerid",
            "customerno", "account", "kunden",
        ]

        let expiry: Int?
        let others: [Int]

        init(_ header: [String]) {
            let keys = header.map { CSVUpload.isHeading($0) ? CSVTable.key(of: $0) : "" }
            expiry = keys.firstIndex { $0.hasPrefix("expir") }
            others = keys.indices.filter { index in
                let key = keys[index]
                return !["phone", "tel", "mobil", "mail"].contains(where: key.contains)
                    && (key == "id" || Self.otherHeadings.contains(where: key.contains))
            }
        }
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

    /// Takes every cell that is an address, so that the file needs no header.
    @Sendable private func upload(_ call: Call, _ user: Principal) async throws -> ListImport {
        let list = try await stores.doNotContact.document(call["id"], for: user)
        let country = try await stores.country(or: list.country)
        return try await CSVUpload.transaction(call.services) { transaction in
            var result = ListImport()
            // A file without a header shows its delimiter by the addresses that it separates.
            let stream = CSVStream(required: []) {
                CSVUpload.isHeading($0) || (try? ContactReader.address($0, country: country)) != nil
            }
            try await CSVUpload.read(call, with: stream) { records, stream in
                let columns = Columns(stream.header?.cells ?? [])
                let entries = records.flatMap { Self.entries(in: $0, columns, country: country, &result) }
                try await DoNotContactList.add(
                    entries, to: call["id"], source: "import:\(user.id)", now: call.services.now, in: transaction)
            }
            guard result.added + result.refused > 0 else {
                throw Problem.unreadable(TextFileError("the file has no phone number or email address"))
            }
            return result
        }
    }

    private static func entries(
        in record: CSVStream.Record, _ columns: Columns, country: String?, _ result: inout ListImport
    ) -> [(String, Date?)] {
        var (addresses, expiry): ([String], Date?) = ([], nil)
        var problems: [String] = []
        for (index, cell) in record.cells.map(CSVCell.unguarded).enumerated()
        where !cell.isEmpty && !CSVUpload.isHeading(cell) {
            if index == columns.expiry {
                // A day counts to its end in every time zone.
                let dotted = cell.wholeMatch(of: #/([0-9]{2})\.([0-9]{2})\.([0-9]{4})/#).map {
                    "\($0.3)-\($0.2)-\($0.1)"
                }
                expiry = (try? TandemJSON.date(from: cell)) ?? Date(day: dotted ?? cell).map { $0 + 36 * 3_600 }
                if expiry == nil {
                    problems.append(
                        "The expiry “\(cell.prefix(60))” is not a date such as 2027-12-31, so the entry does not expire."
                    )
                }
            } else if !columns.others.contains(index),
                cell.wholeMatch(
                    of:
                        #/(?:19|20)[0-9]{2}-[0-9]{2}-[0-9]{2}(?:[T ][0-9]{2}:.*)?|[0-9]{1,2}[./][0-9]{1,2}[./](?:19|20)[0-9]{2}/#
                ) == nil
            {
                do { addresses.append(try ContactReader.address(cell, country: country)) } catch {
                    if cell.contains("@") || cell.count(where: \.isNumber) >= 5 {
                        problems.append("The cell is “\(cell.prefix(60))”, which \(error.reason).")
                    }
                }
            }
        }
        if addresses.isEmpty, problems.isEmpty, result.added > 0 {
            problems.append("The row has no phone number or email address.")
        }
        if !problems.isEmpty { result.refuse(line: record.line, problems.prefix(3).joined(separator: " ")) }
        result.added += addresses.count
        return addresses.map { ($0, expiry) }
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
