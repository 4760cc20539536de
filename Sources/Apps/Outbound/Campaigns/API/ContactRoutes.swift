import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments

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
        let path = "/contact-lists/{id}"
        let read = Access.permission(.readContacts)
        let change = Access.permission(.changeContacts)
        return [
            Route(
                .get, "\(path)/contacts", "List the contacts of a list", access: read,
                query: [Route.search] + Route.paging, handler: list),
            Route(.post, "\(path)/contacts", "Add or update contacts", access: change, handler: add),
            Route(.delete, "\(path)/contacts", "Delete all contacts of a list", access: change) { call, user in
                try await user.requireOwn(stores.lists.document(call["id"], for: user))
                return ContactCount(
                    contacts: try await call.services.database.transaction {
                        try await ContactStore.delete(.list(call["id"]), in: $0)
                    })
            },
            Route(.patch, "\(path)/contacts/{contact}", "Make a contact callable or uncallable", access: change) {
                (call, user, input: ContactChange) in
                let selection = try await contact(call, user)
                try await ContactStore.setCallable(input.callable, for: selection, in: call.services.database)
                guard let changed = try await ContactStore.first(selection, in: call.services.database) else {
                    throw Problem.notFound("such contact")
                }
                return changed
            },
            Route(.delete, "\(path)/contacts/{contact}", "Delete a contact", access: change) { call, user in
                let selection = try await contact(call, user)
                let count = try await call.services.database.transaction {
                    try await ContactStore.delete(selection, in: $0)
                }
                guard count > 0 else { throw Problem.notFound("such contact") }
                return NoContent()
            },
            Route(.get, "\(path)/size", "Count the contacts of a list", access: .permission(.readCampaigns)) {
                call, user in
                _ = try await stores.lists.document(call["id"], for: user)
                return ContactCount(contacts: try await ContactStore.count(of: call["id"], in: call.services.database))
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

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<ListContact> {
        let list = try await stores.lists.document(call["id"], for: user)
        return try await ContactStore.page(
            of: call["id"], after: call.ascendingCursor(),
            matching: stores.search(for: call.query["q"], country: list.country),
            limit: call.limit, call.services)
    }

    @Sendable private func add(_ call: Call, _ user: Principal, _ input: NewContacts) async throws -> SavedContacts {
        let list = try await stores.lists.document(call["id"], for: user)
        try user.requireOwn(list)
        var reader = ContactReader(list, country: try await stores.country(or: list.country))
        var contacts: [ContactReader.Contact] = []
        var problems: [FieldProblem] = []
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
            let saved = try await store.save(contacts, first: input.first, at: call.services.now)
            if let index = saved.firstIndex(where: { $0 == nil }) {
                throw Problem.invalid("/contacts/\(index)", "repeats an earlier contact, or its key")
            }
            try await store.close(call.services)
            return SavedContacts(ids: saved.compactMap { $0?.id }, added: saved.count { $0?.isNew == true })
        }
    }

    @Sendable private func export(_ call: Call, _ user: Principal) async throws -> Response {
        let id = call["id"]
        let list = try await stores.lists.document(call["id"], for: user)
        let database = call.services.database
        return Response(csv: id, header: ListContact.header(list), after: 0, position: \ListContact.id) {
            try await ContactStore.exportPage(of: id, after: $0, limit: $1, in: database)
        } cells: {
            $0.cells(list)
        }
    }

    @Sendable private func erase(_ call: Call, _ user: Principal, _ input: ContactErasure) async throws -> ContactCount
    {
        guard user.seesAllDivisions else {
            throw Problem.forbidden("Erasing an address needs access to all divisions.")
        }
        let address = try await stores.address(input.address, country: nil, at: "/address")
        guard try await !call.services.isHeld(address) else {
            throw Problem.conflict("A customer with this address has a legal hold. Release the hold first.")
        }
        let services = call.services
        return try await services.database.transaction {
            let count = try await ContactData.erase(addresses: [address], receivedBy: .distantFuture, services, in: $0)
            try await ErasedIdentifiers(services).didErase(address, from: ContactData(services: services), in: $0)
            return ContactCount(contacts: count)
        }
    }

    private func contact(_ call: Call, _ user: Principal) async throws -> ContactStore.Selection {
        try await user.requireOwn(stores.lists.document(call["id"], for: user))
        return .member(Int(call["contact"]) ?? 0, of: call["id"])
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
