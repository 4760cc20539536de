import AgentScripts
import AppCore
import DataActions
import JSONDocuments
import TandemSDK

/// Finds the CRM's record of a conversation's customer, unless a flow, an agent or an earlier search has named it.
///
/// A search without a match is repeated for the log, because the agent may have created the contact meanwhile.
struct ContactSearch {
    /// The CRM returned only a part of the candidates, so neither one match nor none is certain.
    struct Inconclusive: Error {}

    let connector: CRMConnector
    let conversation: Conversation
    let phone: String?
    let email: String?
    private let services: Services

    init(_ connector: CRMConnector, _ conversation: Conversation, _ services: Services) async throws {
        var profile: Customer?
        if conversation.customerId != nil, conversation.customerUnverified != true {
            let id = conversation.id
            profile = try await services.connectorClient.ifPresent { try await $0.customer(ofConversation: id) }
        }
        self.connector = connector
        self.conversation = conversation
        self.services = services
        phone = conversation.customer?["phone"] ?? profile?.phones?.first
        email = conversation.customer?["email"] ?? profile?.emails?.first
    }

    /// - Throws: ``DataActionFailure`` if the CRM cannot be searched, or ``Inconclusive``. Nothing is stored then.
    func run() async throws -> ContactLink {
        let links = ContactLinks(services)
        let known = try await links.read(conversation)
        guard known.id == nil, !known.hasMatches else { return known }
        let byPhone = try await find(connector.findByPhone, "phone", phone)
        var matches = byPhone ?? []
        if matches.isEmpty {
            let byEmail = try await find(connector.findByEmail, "email", email)
            matches = byEmail ?? []
            if matches.isEmpty, byPhone == nil || byEmail == nil { throw Inconclusive() }
        }
        try await links.store(matches: matches, of: conversation)
        return try await links.read(conversation)
    }

    /// Returns the record on which the conversation is logged. After a mere claim, an agent must have chosen it.
    func recordToLog() async throws -> ContactLink? {
        guard conversation.customerUnverified != true else {
            let known = try await ContactLinks(services).read(conversation)
            return known.isChosen ? known : nil
        }
        do { return try await run() } catch is Inconclusive { return nil }
    }

    /// Returns nil if the search is inconclusive. Several matches are not, because the agent then chooses.
    private func find(_ action: String?, _ input: String, _ value: String?) async throws -> [JSONValue]? {
        guard let action, let value else { return [] }
        do {
            let outputs = try await connector.run(action, .fields([input: .text(value)]), services)
            let matches = outputs["matches"]?.list ?? []
            return outputs["isComplete"]?.flag == false && matches.count < 2 ? nil : matches
        } catch let failure as DataActionFailure where failure.kind == .invalidInput {
            // The CRM's query language cannot express this value.
            return []
        }
    }
}

extension Services {
    var connectorClient: TandemClient { cluster.client(forChannel: CRMConnectors.name) }
}
