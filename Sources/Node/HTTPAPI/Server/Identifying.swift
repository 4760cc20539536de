import Cluster
import ContactCentre
import Primitives
import Routing

/// Finds out whose an interaction is before it is routed, and how its customer is treated (CE05, BL1 to BL3).
///
/// A customer is found by what its medium knows customers by; who comes for the first time is a new one. What an interaction brings
/// besides is not added to a known customer: anybody may write anybody's address.
struct Identifying {
    /// For all calls together; then it is routed without (routing-semantics 11).
    private static let patience = Span.seconds(2)

    private let services: APIServices
    private let end: Instant

    init(_ services: APIServices) {
        self.services = services
        end = services.realNow + Self.patience
    }

    /// What is not known in time changes nothing: it is routed as anybody's.
    func classify(_ work: inout NewConversation) async {
        work.identification = await identify(work.customer, in: work.media)
        if work.identification == .anonymous, let thread = work.thread, let known = await whose(thread) {
            work.identification = .known(known)
        }
        work.routing.customer = work.identification.customer
        work.routing.isDegraded = work.identification == .degraded
        // Whom an agent calls is treated by that agent.
        guard work.outboundBy == nil else { return }
        let centre = services.follower.current
        let returns =
            work.routing.targets.lastAgent == nil
            && centre.queues[work.queue]?.document.routing.lastAgent != nil
        var known: CustomerView?
        if let customer = work.identification.customer, returns || !centre.treatments.isEmpty {
            do {
                known = try await CustomerGroup(of: customer, services, mayBeOld: true, until: end)?.whole
            } catch {
                work.routing.isDegraded = true
            }
        }
        if returns { work.routing.targets.lastAgent = known?.history.lastAgent(at: services.now) }
        centre.treat(&work, known.map { CustomerFacts($0, at: services.now) })
    }

    /// Of whom the conversation is that goes on there.
    private func whose(_ thread: ThreadID) async -> CustomerID? {
        let found = try? await services.call(until: end) {
            try await ConversationRoutes.conversation(of: thread, services)
        }
        return found?.work.identification.customer
    }

    private func identify(_ customer: [Attribute], in media: MediaType) async -> Identification {
        func given(_ kinds: [CustomerIdentifier.Kind]) -> [CustomerIdentifier] {
            kinds.compactMap { kind in
                customer.first { $0.name == kind.rawValue }.flatMap { CustomerIdentifier(kind, $0.value) }
            }
        }
        var identifiers = given(CustomerIdentifier.Kind.identifying(media))
        // Web messaging has no number or handle, so it identifies its visitors as a chat does.
        if identifiers.isEmpty, media == .message { identifiers = given([.email]) }
        guard !identifiers.isEmpty else { return .anonymous }
        do {
            // Whoever is known is known to this node's own replicas, as a rule; whoever is not may have come a moment ago.
            for identifier in identifiers {
                let known = await services.node.replica(of: identifier.entity, as: IdentifierState.self)?.holders ?? []
                if let found = try await whose(known, mayBeOld: true) { return found }
            }
            // Of one alone, the next question says the same.
            if identifiers.count > 1, let found = try await find(identifiers) { return found }
            return try await meet(identifiers)
        } catch {
            return .degraded
        }
    }

    /// By the first that somebody holds; nil where nobody holds any.
    func find(_ identifiers: [CustomerIdentifier]) async throws -> Identification? {
        for identifier in identifiers {
            if let found = try await whose(try await ask(identifier, .holders)) { return found }
        }
        return nil
    }

    /// Nil where nobody holds it. Several who were merged are one: the first of them has held it for the longest.
    private func whose(_ holders: [CustomerID], mayBeOld: Bool = false) async throws -> Identification? {
        guard let first = holders.first else { return nil }
        guard holders.count > 1 else { return .known(first) }
        let group = try await CustomerGroup(of: first, services, mayBeOld: mayBeOld, until: end)
        return Set(holders).isSubset(of: group?.members.map(\.id) ?? []) ? .known(first) : .ambiguous
    }

    /// The first identifier says whose it is. A new customer has the others too, but for what somebody else was faster with.
    private func meet(_ identifiers: [CustomerIdentifier]) async throws -> Identification {
        let candidate = CustomerID(NameForm.customer.name(of: nil))
        for (place, identifier) in identifiers.enumerated() {
            let holders = try await ask(identifier, .resolve(candidate))
            guard holders == [candidate] else {
                if place == 0, let found = try await whose(holders) { return found }
                continue
            }
            // Its own word is on the way; whoever asks for the customer now is to find it.
            _ = try await services.call(until: end) {
                try await services.system.customer(candidate).send(.met(identifier))
            }
        }
        return .known(candidate)
    }

    private func ask(_ identifier: CustomerIdentifier, _ command: IdentifierCommand) async throws -> [CustomerID] {
        try await services.call(until: end) { try await services.system.identifier(identifier).send(command) }
            .holders
    }
}
