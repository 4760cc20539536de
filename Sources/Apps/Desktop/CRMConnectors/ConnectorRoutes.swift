import AgentScripts
import AppCore
import DataActions
import Desktop
import JSONDocuments
import TandemSDK

/// The search for a contact and the status in the CRM, for agents, and the log, for administrators.
struct ConnectorRoutes: Sendable {
    private struct ContactSearchRequest: APIModel {
        static let rules = ["connector": FieldRule(.identifier)]
        let connector: String
    }

    private struct ContactSearchResult: APIModel {
        static let rules = ["hasMatches": FieldRule(note: "Several contacts match. The guidance lists them.")]
        let recordId: String?
        let recordType: String?
        let hasMatches: Bool
        let phone: String?
        let email: String?
    }

    private struct CRMRecord: APIModel {
        static let rules = [
            "id": FieldRule(.identifier), "type": FieldRule(.identifier, note: "The CRM's name of the record's table."),
        ]
        let id: String
        let type: String?
    }

    let connectors: ConfigurationStore<CRMConnector>
    let services: Services

    var routes: [Route] {
        let agent = Access<ConversationReader>.conversation(.useDesktop)
        let admin = Access.permission(.manageCRMConnectors)
        let store = LogStore(services: services)
        let state = Schema.Field.optional("state", .choice(CRMEntry.State.allCases.map(\.rawValue)))
        return [
            Route(
                .post, "/conversations/{id}/contact/suggestions", "Search a CRM for the customer's record",
                access: agent, handler: search),
            Route(
                .put, "/conversations/{id}/contact/record", "Name the CRM record that a conversation is about",
                access: agent, handler: link),
            Route(
                .put, "/crm-connectors/{id}/agent-status", "Set your own status in the CRM",
                access: .permission(.useDesktop), handler: setStatus),
            Route(
                .get, "/crm-connectors/{id}/entries", "List a CRM connector's log entries, newest first", access: admin,
                query: [state] + Route.paging
            ) { call, user in
                _ = try await connectors.document(call["id"], for: user)
                return try await store.page(
                    of: call["id"], in: call.query["state"], before: call.descendingCursor(), limit: call.limit)
            },
            Route(.post, "/crm-connectors/{id}/retry", "Send pending and failed log entries now", access: admin) {
                call, user in
                let id = call["id"]
                _ = try await connectors.document(id, for: user)
                try await services.database.transaction { try await store.retry(connector: id, in: $0) }
                return NoContent()
            },
        ]
    }

    private func handledConversation(_ reader: ConversationReader) async throws -> Conversation {
        let conversation = try await services.cluster.client(for: reader.user).conversation(reader.conversation)
        try conversation.requireHandled(by: reader.user.id)
        return conversation
    }

    @Sendable private func search(
        _: Call, _ reader: ConversationReader, _ request: ContactSearchRequest
    ) async throws -> ContactSearchResult {
        let conversation = try await handledConversation(reader)
        guard let connector = try await connectors.document(request.connector, usableIn: conversation.division) else {
            throw Problem.invalid("/connector", "names no CRM connector of the conversation's division")
        }
        let search = try await ContactSearch(connector, conversation, services)
        do {
            let link = try await search.run()
            return ContactSearchResult(
                recordId: link.id, recordType: link.type, hasMatches: link.hasMatches, phone: search.phone,
                email: search.email)
        } catch let failure as DataActionFailure {
            throw Problem.conflict("The CRM could not be searched. \(failure.message)")
        } catch is ContactSearch.Inconclusive {
            throw Problem.conflict("Too many contacts are similar. Search for the customer in the CRM.")
        }
    }

    @Sendable private func setStatus(_ call: Call, _ user: Principal, _ status: AgentStatus) async throws -> NoContent {
        guard call["id"].isIdentifier, let connector = try await connectors.document(call["id"]),
            user.sees(connector.division)
        else { throw Problem.notFound("such CRM connector") }
        try await status.set(for: user, through: connector, services)
        return NoContent()
    }

    @Sendable private func link(_: Call, _ reader: ConversationReader, _ record: CRMRecord) async throws -> NoContent {
        let conversation = try await handledConversation(reader)
        try await ContactLinks(services).store(record: record.id, type: record.type, of: conversation.id)
        return NoContent()
    }
}
