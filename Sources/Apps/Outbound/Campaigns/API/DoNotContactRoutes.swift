import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK
import TextFiles

/// The entries of a do-not-contact list.
struct DoNotContactRoutes: Sendable {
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
        let path = "/do-not-contact-lists/{id}"
        let change = Access.permission(.changeDoNotContact)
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
        var search: ContactSearch?
        if let text = call.query["q"]?.nonBlank {
            let address = try? await stores.address(text, country: list.country, at: "")
            search = address.map(ContactSearch.address) ?? .text(text)
        }
        let store = DoNotContactStore(list: call["id"], database: call.services.database)
        return try await store.entries(
            matching: search, after: call.query["cursor"] ?? "", limit: call.limit, call.services)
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
        try await DoNotContactStore(list: call["id"], database: call.services.database).add(
            entries, source: "user:\(user.id)", now: call.services.now)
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
                try await DoNotContactStore(list: call["id"], database: transaction).add(
                    entries, source: "import:\(user.id)", now: call.services.now)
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
            guard try await DoNotContactStore(list: call["id"], database: transaction).delete(call["entry"]) else {
                throw Problem.notFound("such entry")
            }
            try await AuditLog.record(
                kind: "do-not-contact-entries", id: call["id"], before: ["entry": .text(call["entry"])], after: nil,
                by: user, at: call.services.now, in: transaction)
        }
        return NoContent()
    }
}
