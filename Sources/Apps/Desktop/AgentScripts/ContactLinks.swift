import AppCore
import Expressions
import JSONDocuments
import TandemSDK

/// The CRM record of a conversation.
package struct ContactLink: Sendable {
    package let id: String?
    /// The CRM's name of the record's table. Nil is its table of contacts.
    package let type: String?
    /// Whether several contacts match, and none is chosen.
    package let hasMatches: Bool
    /// Whether an agent has named or chosen it.
    package let isChosen: Bool
}

/// Links conversations to CRM records, for other features. A flow's attributes take precedence.
package struct ContactLinks: Sendable {
    private let states: ScriptStates

    package init(_ services: Services) { states = ScriptStates(services: services) }

    package func read(_ conversation: Conversation) async throws -> ContactLink {
        let state = try await states.read(conversation.id, in: states.services.database)
        let all = state.attributes(of: conversation)
        let id = ContactMatch.resolve(all, choice: state.contact)[ContactMatch.idAttribute]
        let hasMatches = id == nil && !ContactMatch.choices(in: all).isEmpty
        let isChosen = id != nil && (id == state.contact || id == state.namedRecord)
        return ContactLink(id: id, type: all[ContactMatch.typeAttribute], hasMatches: hasMatches, isChosen: isChosen)
    }

    /// Stores the matches of a search, unless others have been stored meanwhile.
    package func store(matches: [JSONValue], of conversation: Conversation) async throws {
        guard let id = matches.first?["id"] else { return }
        var found: [String: String] = [:]
        if matches.count > 1 {
            found[ContactMatch.listAttribute] = JSONValue.list(Array(matches.prefix(ContactMatch.limit))).encodedText
        } else {
            found[ContactMatch.idAttribute] = TextTemplate.text(of: id)
        }
        try await states.update(conversation.id) { state in
            guard state.found(for: conversation) == nil else { return }
            state.found = found
            state.claimedCustomer = conversation.customerUnverified == true ? conversation.customerId ?? "" : nil
        }
    }

    /// Replaces the result of a search.
    package func store(record: String, type: String?, of conversation: String) async throws {
        var found = [ContactMatch.idAttribute: record]
        found[ContactMatch.typeAttribute] = type
        try await states.update(conversation) { state in
            state.found = found
            state.namedRecord = record
            state.claimedCustomer = nil
        }
    }
}

extension ScriptState {
    /// Returns what a search has found, unless it was for a claim that an agent has since rejected.
    fileprivate func found(for conversation: Conversation) -> [String: String]? {
        claimedCustomer == nil || claimedCustomer == conversation.customerId ?? "" ? found : nil
    }

    /// Returns the conversation's attributes, with the found record if they name none.
    func attributes(of conversation: Conversation) -> [String: String] {
        let own = conversation.attributes
        guard let found = found(for: conversation), own[ContactMatch.idAttribute, default: ""].isEmpty,
            ContactMatch.choices(in: own).isEmpty
        else { return own }
        return own.merging(found) { $1 }
    }
}
