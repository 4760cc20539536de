import AppCore
import Channels
import Database
import Foundation
import Hummingbird
import JSONDocuments

struct ListContact: APIModel {
    static let rules = ["attempts": FieldRule(note: "By all campaigns.")]

    let id: Int
    let values: [String: String]
    let callable: Bool
    let attempts: Int
    let lastResult: AttemptResult?
    let lastWrapUpCode: String?
    let lastAttemptAt: Date?

    init(_ row: Row) throws {
        (id, values, callable, attempts) = try (
            row.get("id"), row.json("cells"), row.get("is_callable"), row.get("attempts")
        )
        lastResult = try row.optional("last_result").flatMap(AttemptResult.init(rawValue:))
        (lastWrapUpCode, lastAttemptAt) = try (row.optional("last_code"), row.optional("last_attempt_at"))
    }

    static func header(_ list: ContactList) -> [String] {
        list.columns.map { $0.heading ?? $0.name } + [
            "contact.id", "contact.callable", "contact.attempts", "contact.lastResult", "contact.lastWrapUpCode",
            "contact.lastAttemptAt",
        ]
    }

    func cells(_ list: ContactList) -> [String?] {
        let own: [String?] = [
            "\(id)", callable ? "yes" : "no", "\(attempts)", lastResult?.rawValue, lastWrapUpCode,
            lastAttemptAt?.ISO8601Format(),
        ]
        return list.columns.map { values[$0.name] } + own
    }
}

/// The contacts of a list.
struct ContactRoutes: Sendable {
    private struct NewContacts: APIModel {
        static let rules = [
            "contacts": FieldRule(note: "The values of each contact, by column.", count: 1...1_000),
            "first": FieldRule(note: "Puts them ahead of the contacts that wait in campaigns.", standard: false),
        ]
        let contacts: [[String: String]]
        let first: Bool
    }

    private struct SavedContacts: APIModel {
        let ids: [Int]
        let added: Int
    }

    private struct ContactChange: APIModel {
        let callable: Bool
    }

    private struct ContactCount: APIModel {
        let contacts: Int
    }

    private struct ContactErasure: APIModel {
        static let rules = ["address": FieldRule(.text(3...320), note: "A phone number or an email address.")]
        let address: String
    }

    let stores: CampaignStores

    var routes: [Route] {
        let (path, read, change) = (
            "/contact-lists/{id}", Access.permission(.readContacts), Access.permission(.changeContacts)
        )
        return [
            Route(
                .get, "\(path)/contacts", "List the contacts of a list", access: read,
                query: [Route.search] + Route.paging, handler: list),
            Route(.post, "\(path)/contacts", "Add or update contacts", access: change, handler: add),
            Route(.delete, "\(path)/contacts", "Delete all contacts of a list", access: change) { call, user in
                try await user.requireOwn(stores.lists.document(call["id"], for: user))
                return ContactCount(
                    contacts: try await call.services.database.transaction {
                        try await ContactStore.delete(where: "list = \(call["id"])", in: $0)
                    })
            },
            Route(.patch, "\(path)/contacts/{contact}", "Make a contact callable or uncallable", access: change) {
                (call, user, input: ContactChange) in
                let condition = try await isContact(call, user)
                try await ContactStore.setCallable(input.callable, where: condition, in: call.services.database)
                let rows = try await call.services.database.query("SELECT * FROM contact_rows WHERE \(sql: condition)")
                guard let row = rows.first else { throw Problem.notFound("such contact") }
                return try ListContact(row)
            },
            Route(.delete, "\(path)/contacts/{contact}", "Delete a contact", access: change) { call, user in
                let condition = try await isContact(call, user)
                let count = try await call.services.database.transaction {
                    try await ContactStore.delete(where: condition, in: $0)
                }
                guard count > 0 else { throw Problem.notFound("such contact") }
                return NoContent()
            },
            Route(.get, "\(path)/size", "Count the contacts of a list", access: .permission(.readCampaigns)) {
                call, user in
                _ = try await stores.lists.document(call["id"], for: user)
                return ContactCount(
                    contacts: try await call.services.database.query(
                        "SELECT count(*) FROM contacts WHERE list = \(call["id"])")[0].get("count"))
            },
            Route(
                .get, "\(path)/export", "Download a list with its results as CSV", access: read, output: .bytes,
                handler: export),
            Route(
                .post, "/contact-erasures", "Delete the contacts that have an address from all lists",
                access: .permission(.changeDoNotContact),
                handler: erase),
        ]
    }

    /// Finds a whole address in any spelling, or else text in the contact's values.
    func matching(_ search: String?, in list: ContactList) async throws -> SQL {
        guard let text = search?.nonBlank else { return "true" }
        let country = try await stores.country(or: list.country)
        if let address = try? ContactReader.address(text, country: country) {
            return "addresses && \([address])::text[]"
        }
        return "EXISTS (SELECT FROM jsonb_each_text(cells) WHERE value ILIKE \(SQL.containing(text)))"
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<ListContact> {
        let list = try await stores.lists.document(call["id"], for: user)
        let rows = try await call.services.database.query(
            """
            SELECT * FROM contact_rows WHERE list = \(call["id"]) AND id > \(call.ascendingCursor()) AND \(sql: matching(call.query["q"], in: list))
            ORDER BY id LIMIT \(call.limit + 1)
            """)
        return ItemList(try rows.map(ListContact.init), limit: call.limit) { "\($0.id)" }
    }

    @Sendable private func add(_ call: Call, _ user: Principal, _ input: NewContacts) async throws -> SavedContacts {
        let list = try await stores.lists.document(call["id"], for: user)
        try user.requireOwn(list)
        var reader = ContactReader(list, country: try await stores.country(or: list.country))
        var (contacts, problems): ([ContactReader.Contact], [FieldProblem]) = ([], [])
        for (index, values) in input.contacts.enumerated() {
            for name in values.keys.sorted() where !list.columns.contains(where: { $0.name == name }) {
                problems.append(
                    FieldProblem("/contacts/\(index)/\(name.pointerEscaped)", "is not one of the list's columns"))
            }
            do { contacts.append(try reader.read { values[list.columns[$0].name]?.nonBlank ?? "" }) } catch {
                problems.append(FieldProblem("/contacts/\(index)/\(error.column ?? "")", error.reason))
            }
        }
        guard problems.isEmpty else { throw Problem.invalid(Array(problems.prefix(100))) }
        return try await call.services.database.transaction { transaction in
            let store = try await ContactStore(list: call["id"], in: transaction)
            let saved = try await store.save(contacts, first: input.first)
            if let index = saved.firstIndex(where: { $0 == nil }) {
                throw Problem.invalid("/contacts/\(index)", "repeats an earlier contact, or its key")
            }
            try await store.close()
            return SavedContacts(ids: saved.compactMap { $0?.id }, added: saved.count { $0?.isNew == true })
        }
    }

    @Sendable private func export(_ call: Call, _ user: Principal) async throws -> Response {
        let (id, list) = (call["id"], try await stores.lists.document(call["id"], for: user))
        return Response(csv: id, header: ListContact.header(list), from: call.services.database) {
            "SELECT *, id AS position FROM contact_rows WHERE list = \(id) AND id > \($0) ORDER BY id LIMIT \($1)"
        } cells: {
            try ListContact($0).cells(list)
        }
    }

    @Sendable private func erase(_ call: Call, _ user: Principal, _ input: ContactErasure) async throws -> ContactCount
    {
        guard user.seesAllDivisions else {
            throw Problem.forbidden("Erasing an address needs access to all divisions.")
        }
        let address = try await stores.address(input.address, country: nil, at: "/address")
        return ContactCount(
            contacts: try await call.services.database.transaction {
                try await ContactData.erase(addresses: [address], call.services, in: $0)
            })
    }

    private func isContact(_ call: Call, _ user: Principal) async throws -> SQL {
        try await user.requireOwn(stores.lists.document(call["id"], for: user))
        return "list = \(call["id"]) AND id = \(Int(call["contact"]) ?? 0)"
    }
}

extension CampaignStores {
    /// Reads a request's phone number or email address.
    package func address(_ text: String, country own: String?, at pointer: String) async throws -> String {
        let country = text.hasPrefix("+") || text.contains("@") ? nil : try await country(or: own)
        do { return try ContactReader.address(text, country: country) } catch {
            throw Problem.invalid(pointer, "is “\(text.prefix(60))”, which \(error.reason)")
        }
    }
}

extension Call {
    /// Returns the number after which the next page starts.
    func ascendingCursor() throws -> Int { query["cursor"] == nil ? 0 : try descendingCursor() }
}
