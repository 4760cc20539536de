import AppCore
import TandemSDK

/// Finds the one session that a signed-in customer has on all devices.
struct SignedSessions: Sendable {
    let sessions: VisitorSessions
    let thread: VisitorThread

    /// Returns the customer's newest session.
    /// - Parameter guest: a session that the customer began before signing in. If its conversation is open and the
    ///   customer has no open one, it becomes the customer's.
    func resume(_ identity: SignedIdentity, mode: WebDeployment.Mode, guest: String?) async throws -> VisitorSession? {
        let own = try await newest(of: identity, mode: mode).session
        if let guest, let session = try await sessions.find(guest), session.mode == mode, identity.mayTake(session),
            let conversation = try await openConversation(of: session), try await openConversation(of: own) == nil
        {
            try await sessions.assign(session, to: identity)
            sessions.services.hub.publish(Takeovers.signal(of: guest))
            // The guest's open sockets must check their access again.
            sessions.services.hub.publish(VisitorSession.change(guest))
            guard let taken = try await sessions.find(guest), taken.subject == identity.subject else { return own }
            try await verify(conversation, of: taken)
            return taken
        }
        guard let own else { return nil }
        let details = own.details.vouched(by: identity)
        if details.name != own.details.name || details.email != own.details.email
            || identity.externalID != own.externalId
        {
            try await sessions.assign(own, to: identity)
        }
        return own
    }

    /// Returns the id of the customer's session, and creates one unless another device has one that can continue.
    func start(
        for identity: SignedIdentity, deployment: String, mode: WebDeployment.Mode, details: VisitorDetails
    ) async throws -> String {
        let newest = try await newest(of: identity, mode: mode)
        if let session = newest.session {
            if mode == .messaging && !session.conversations.isEmpty { return session.id }
            if try await openConversation(of: session) != nil { return session.id }
            // An unused session stays unless the customer has chosen another topic.
            if session.conversations.isEmpty, session.details.topic == details.topic, details.visit == nil {
                return session.id
            }
        }
        return try await sessions.create(
            for: identity, after: newest.id, deployment: deployment, mode: mode, details: details)
    }

    /// The session is nil if it has expired.
    private func newest(
        of identity: SignedIdentity, mode: WebDeployment.Mode
    ) async throws -> (id: String?, session: VisitorSession?) {
        guard let id = try await sessions.newest(of: identity, mode: mode, in: sessions.services.database) else {
            return (nil, nil)
        }
        let session = try await sessions.find(id)
        return (id, session)
    }

    private func openConversation(of session: VisitorSession?) async throws -> Conversation? {
        guard let id = session?.conversations.last else { return nil }
        return try await thread.cluster.conversationIfPresent(id).flatMap { $0.endedAt == nil ? $0 : nil }
    }

    /// Links a guest's conversation to the customer who has signed in.
    private func verify(_ conversation: Conversation, of session: VisitorSession) async throws {
        let contact = try await thread.contact(of: session)
        do {
            let found = try await thread.cluster.resolveCustomer(contact)
            var customer = found.customer
            if found.match == "none" {
                var fields = CustomerFields(name: session.details.name, emails: contact.email.map { [$0] })
                fields.externalIds = contact.externalId.map { [$0] }
                customer = try await thread.cluster.createCustomer(fields, key: "web-\(session.id)")
            }
            guard let customer else { return }
            try await thread.cluster.linkCustomer(customer.id, toConversation: conversation.id, basis: .signIn)
        } catch let error as TandemError where error.status == 409 || error.status == 422 {
            // An agent has linked another customer. The link stays as it is.
        }
    }
}

extension SignedIdentity {
    /// A guest who has given another address is another person.
    fileprivate func mayTake(_ session: VisitorSession) -> Bool {
        let addresses = [session.details.email?.trimmed, session.confirmedEmail].compactMap(\.self)
        return session.subject == nil && addresses.allSatisfy { $0.lowercased() == email?.lowercased() }
    }
}
