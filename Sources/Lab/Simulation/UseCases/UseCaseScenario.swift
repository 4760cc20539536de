internal import Cluster
internal import ContactCentre
internal import NodeLog
internal import Primitives
internal import Routing

/// Clients that race through one use case and check its guarantee.
///
/// A scenario has queues of its own, without agents, and ends every conversation that a response named. So a duplicate
/// that no client saw stays in its queue, where the run's final check finds it.
struct UseCaseScenario: Sendable {
    enum Kind: CaseIterable {
        case customer, key, thread, drain, supervision, lease, table, workItem, redaction, externalID
    }

    private static let racerCount = 3

    let name: String
    let clients: UseCaseClients
    var queue: QueueID { QueueID(name) }
    var author: ChangeAuthor { ChangeAuthor(subject: name, node: "simulated") }

    func run(_ kind: Kind) async throws {
        switch kind {
        case .customer: try await checkOneCustomerPerIdentifier()
        case .externalID: try await checkOneCustomerPerExternalID()
        case .key: try await checkOneConversationPerKey()
        case .thread: try await checkOneConversationPerThread()
        case .drain: try await checkDrainLosesNothing()
        case .supervision: try await checkInterventionsAreAudited()
        case .lease: try await checkLeaseEndsInOneQueue()
        case .table: try await checkTableVersionsRoute()
        case .redaction: try await checkRedactionLosesNothingElse()
        case .workItem: try await checkOneWorkItemPerTag()
        }
    }

    // MARK: Guarantees

    private func checkOneCustomerPerIdentifier() async throws {
        try await configure(queue)
        let email = Attribute(CustomerIdentifier.Kind.email.rawValue, "\(name)@example.com")
        let customer =
            clients.chance(500) ? [email] : [Attribute(CustomerIdentifier.Kind.externalID.rawValue, name), email]
        var views = try await clients.concurrently(Self.racerCount) {
            try await create(request(key: "first \($0)"), customer: customer)
        }
        views.append(try await create(request(key: "later"), customer: customer))
        // A lookup that times out is allowed, and must be marked.
        let results = views.map(\.work.identification).filter { $0 != .degraded }
        try require(results.allSatisfy { $0.customer != nil && $0 == results.first }, "one identifier gave \(results)")
        if let id = results.first?.customer {
            _ = try await clients.request { try await $0.system.customer(id).view()?.identifiers.first }
        }
        try await end(views.map(\.id))
    }

    private func checkOneConversationPerKey() async throws {
        try await configure(queue)
        // Each case races the same key, the same external id, or different bodies under one key.
        let cases: [@Sendable (Int) -> ConversationRequest] = [
            { _ in request(key: "same") }, { request(key: "own \($0)", externalID: "same") },
            { request(key: "reused", externalID: $0 == 0 ? nil : "own \($0)") },
        ]
        for request in cases {
            let results = try await clients.concurrently(Self.racerCount) { number -> ConversationID? in
                do { return try await create(request(number)).id } catch CallError.keyReused { return nil }
            }
            let ids = Set(results.compactMap(\.self)).sorted()
            try require(ids.count == 1, "one key or external id gave \(ids)")
            try await end(ids)
        }
    }

    private func checkOneConversationPerThread() async throws {
        let reopens = clients.chance(500)
        try await configure(queue, threading: reopens ? nil : .zero)
        var previous: [ConversationID]?
        for burst in 1...3 {
            let results = try await clients.concurrently(Self.racerCount) { number in
                var message = request(key: "message \(burst) \(number)")
                message.thread = ThreadID(name)
                return try await create(message).id
            }
            let ids = Set(results).sorted()
            try require(ids.count == 1, "one thread gave \(ids)")
            if let previous {
                try require((ids == previous) == reopens, "\(ids) followed \(previous), with reopening \(reopens)")
            }
            previous = ids
            try await end(ids)
        }
    }

    private func checkDrainLosesNothing() async throws {
        let target = QueueID("\(name)-target")
        try await configure(queue)
        try await configure(target)
        let waiting = try await clients.concurrently(5) {
            try await queued(create(request(key: "waiting \($0)")).id).view
        }
        // Two drains race with a customer who leaves and one who arrives.
        async let latecomer = create(request(key: "late"))
        async let leaving: Void = end(waiting.prefix(1).map(\.id))
        _ = try await clients.concurrently(2) { _ in try await drain(to: target) }
        try await leaving
        for before in waiting.dropFirst() {
            let (view, ticket) = try await queued(before.id)
            try require(view.work.queue == target, "\(view.id) was left in \(view.work.queue)")
            try require(ticket.waitingSince == before.waitingSince, "\(view.id) lost its waiting time")
        }
        // Its ticket can arrive after the drain has finished, so it may be in either queue.
        let late = try await queued(latecomer.id).view
        try await end(waiting.map(\.id) + [late.id])
    }

    private func checkInterventionsAreAudited() async throws {
        try await configure(queue)
        let id = try await create(request(key: "supervised")).id
        var attemptCount = 0
        for priority in Int32(1)...12 {
            let reason = "reason \(priority)"
            _ = try await clients.request { context in
                attemptCount += 1
                let supervisor = "\(name) attempt \(attemptCount)"
                let conversation = context.system.conversation(id)
                let subject = Supervision.Subject.conversation(try await view(id, context), ticket: nil)
                let request = Supervision.Request(
                    "conversation.change", on: subject, by: supervisor, reason: reason, asked: .init(state: nil))
                let outcome = try await Supervision(context).intervene(request) {
                    try await conversation.change(ConversationChange(priority: priority))
                } status: {
                    (try? $0.get()) == .done ? 200 : 504
                }
                if outcome.status == 200 { expectAuditEntry(by: supervisor, status: 0) }
                if outcome.auditFailure == nil { expectAuditEntry(by: supervisor, status: outcome.status) }
                return try outcome.result.get()
            }
            let reasons = try await clients.request { try await view(id, $0).reasons }
            try require(reasons.contains { $0.value == reason }, "\(id) lacks \(reason)")
        }
        try await end([id])
    }

    private func expectAuditEntry(by supervisor: String, status: Int) {
        let judge = ArchiveChecker.Judge(entity: AuditState.supervision) { entries in
            let records = entries.lazy.compactMap { try? Intervention(decoding: $0.content) }
            let isRecorded = records.contains { $0.entry.who == supervisor && $0.status == status }
            return isRecorded ? nil : "use case \(supervisor) has no entry with status \(status) in the archive"
        }
        clients.judges.append(judge)
    }

    func require(_ holds: Bool, _ violation: @autoclosure () -> String) throws {
        if !holds { throw UseCaseClients.Violation(description: violation()) }
    }

    // MARK: Requests

    func configure(_ id: QueueID, threading: TimeSpan? = nil) async throws {
        var settings = QueueSettings(name: id.key)
        settings.threading[.chat] = threading
        let reply = try await clients.request {
            try await $0.system.centre.put(.queue(id, settings), expected: nil, by: author)
        }
        guard case .stored = reply else { throw UseCaseClients.Violation(description: "\(id) was refused: \(reply)") }
    }

    func request(key: String, externalID: String? = nil) -> ConversationRequest {
        let call = CallContext(key: RequestKey(scope: "\(name) \(key)", body: StableHash.of(externalID ?? "")))
        var request = ConversationRequest(client: name, idempotencyKey: key, call: call)
        request.externalID = externalID
        return request
    }

    func create(
        _ request: ConversationRequest, customer: [Attribute] = [], lease: Lease? = nil
    ) async throws -> ConversationView {
        var work = NewConversation(queue: queue, media: .chat, customer: customer)
        work.lease = lease
        return try await clients.request {
            try await ConversationCreator($0).create(request, mayRead: { _ in true }, build: { _ in work }).view
        }
    }

    func drain(to target: QueueID, at format: FormatVersion = .oldest) async throws {
        try await clients.request(at: format) { context -> Void? in
            let centre = try await context.configuration.read()
            let drain = try QueueDrain(from: queue, to: target, in: centre, context) { _ in true }
            return try await drain.run {
                _ = try await context.system.centre.put(.queue(queue, nil), expected: nil, by: author)
            }
        }
    }

    func view(_ id: ConversationID, _ context: UseCaseContext) async throws -> ConversationView {
        guard let view = try await context.system.conversation(id).view() else {
            throw UseCaseClients.Violation(description: "\(id) was acknowledged and is lost")
        }
        return view
    }

    /// Waits until a queue has the conversation's ticket.
    func queued(_ id: ConversationID) async throws -> (view: ConversationView, ticket: QueuedTicketView) {
        try await clients.request { context in
            let current = try await context.system.withTicket(view(id, context))
            try require(current.view.ended == nil, "\(id) ended without a request")
            return current.ticket.map { (current.view, $0) }
        }
    }

    func end(_ ids: [ConversationID]) async throws {
        for id in ids {
            // The key keeps a delayed copy of this call from ending the conversation again after it has reopened.
            let ticket = try await clients.request { try await view(id, $0).ticket }
            let call = CallContext(key: RequestKey(scope: "end \(id) \(ticket)", body: 0))
            _ = try await clients.request { context in
                try await CallContext.$current.withValue(call) {
                    try await context.system.conversation(id).end(by: nil)
                }
            }
            _ = try await clients.request { try await view(id, $0).ended }
        }
    }
}
