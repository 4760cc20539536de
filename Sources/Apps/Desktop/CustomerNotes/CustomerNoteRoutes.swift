import AppCore
import Desktop
import JSONDocuments

/// A customer's notes. Agents reach them only through a conversation, as they do the customer.
enum CustomerNoteRoutes {
    private struct NewCustomerNote: APIModel {
        static let rules = [
            "text": FieldRule(.text(1...2_000)),
            "clientId": FieldRule(.identifier, note: "A repetition with the same id returns the first note."),
        ]
        let text: String
        let clientId: String

        func problems() -> [FieldProblem] { text.nonBlank == nil ? [FieldProblem("/text", "must not be blank")] : [] }
    }

    static let routes =
        routes(at: "/conversations/{id}/customer-notes", about: "a conversation's customer", ofConversation)
        + routes(at: "/customers/{id}/notes", about: "a customer", ofCustomer)

    private static func routes(
        at path: String, about subject: String, _ access: (Permission) -> Access<NotedCustomer>
    ) -> [Route] {
        [
            Route(.get, path, "List the notes about \(subject), newest first", access: access(.useNotes)) {
                call, customer in
                ItemList(try await CustomerNoteStore(services: call.services).notes(of: customer))
            },
            Route(
                .post, path, "Add a note about \(subject)", access: access(.editCustomers), statuses: [201],
                handler: add),
            Route(
                .delete, path + "/{noteId}", "Delete a note about \(subject); an agent only their own",
                access: access(.editCustomers), handler: delete),
        ]
    }

    private static func ofConversation(_ permission: Permission) -> Access<NotedCustomer> {
        Access(.permission(permission)) { call in
            let user = try await call.principal()
            try user.require(permission)
            let reader = try await ConversationReader(user, of: call["id"], call.services)
            return try await NotedCustomer(of: reader, call.services)
        }
    }

    private static func ofCustomer(_ permission: Permission) -> Access<NotedCustomer> {
        Access(.roles([.admin, .supervisor])) { call in
            let user = try await call.principal()
            try user.require(permission)
            return try await NotedCustomer(call["id"], for: user, call.services)
        }
    }

    @Sendable private static func add(
        _ call: Call, _ customer: NotedCustomer, _ note: NewCustomerNote
    ) async throws -> CustomerNote {
        try requireWritable(customer)
        return try await CustomerNoteStore(services: call.services).add(
            note.text, clientID: note.clientId, to: customer)
    }

    @Sendable private static func delete(_ call: Call, _ customer: NotedCustomer) async throws -> NoContent {
        try requireWritable(customer)
        guard try await Set(LegalHolds(call.services).customers).isDisjoint(with: customer.records) else {
            throw Problem.conflict("The customer is under a legal hold, so notes cannot be deleted.")
        }
        let deletesAny = customer.isSupervisor
        let isDeleted = try await CustomerNoteStore(services: call.services)
            .delete(Int(call["noteId"]) ?? 0, by: deletesAny ? nil : customer.user.id, of: customer)
        guard isDeleted else { throw Problem.notFound(deletesAny ? "such note" : "such note of yours") }
        return NoContent()
    }

    private static func requireWritable(_ customer: NotedCustomer) throws {
        guard customer.isSupervisor || customer.isServed else {
            throw Problem.forbidden("An agent can change the notes only from accepting until the end of wrap-up.")
        }
        guard customer.isUnverified else { return }
        throw Problem.conflict("The link is unverified. Confirm who the customer is before you change the notes.")
    }
}
