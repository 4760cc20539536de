import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing
import RuleDocuments

/// A customer's rights of access and of erasure (GDPR, articles 15 and 17).
extension CustomerRoutes {
    static let officers: [Role] = [.admin, .compliance]
    private static let reportedMessages = TranscriptReader.Budget(messages: 10_000, bytes: 16 << 20)
    private static let reportedAccesses = 1_000
    private static let erasurePollInterval = Duration.milliseconds(100)

    static let rights: [Route] = [
        Route(
            method: "DELETE", template: one, summary: "Erase a customer", roles: officers,
            query: [
                .init(
                    name: "merged", schema: .choice(["true", "false"]),
                    note: "False: refuse with 409 if other records are merged with this one."),
                .init(
                    name: "conversations", schema: .choice(["erase", "keep"]),
                    note:
                        "Keep: erase only the profile and journey, and unlink the conversations. Needs version floor 3."
                ),
            ], otherProblems: [422],
            answers: [
                .init(
                    status: 202,
                    note:
                        "The erasure has started; Location names its operation. A later contact creates a new customer.",
                    schema: .erasure)
            ], handler: erase),
        Route(
            method: "GET", template: "\(one)/report", summary: "Export everything stored about a customer",
            roles: officers,
            query: [
                .init(
                    name: "unverified", schema: .choice(["true", "false"]),
                    note: "True: also the conversations and site visits of people who only claimed to be this customer."
                )
            ],
            answers: [.init(status: 200, note: "One document.", schema: .customerReport)],
            handler: UnreadableItems.namingGaps(report)),
    ]

    private static func erase(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let text = request.parameter("id")
        let keepsConversations = request.query["conversations"] == "keep"
        if keepsConversations { try services.require(.v25, for: "an erasure that keeps conversations") }
        let group = try await group(request, services)
        guard try await CustomerAccess(request.principal, services).seesAll(of: group.members) else {
            throw Problem.forbidden("The customer also belongs to another division, and an erasure covers all of them")
        }
        guard request.query["merged"] != "false" || group.members.map(\.id.key) == [text] else {
            throw Problem.conflict("Other records are merged with this one, and an erasure covers all of them")
        }
        try await LegalHoldRoutes.refuseErasure(of: group, keepsConversations: keepsConversations, request, services)
        try await services.accesses.note(.erased, of: group.members.map(\.id), by: request, services)
        let reply = try await services.system.erasures.request(
            for: group.members.map(\.id), keepsConversations: keepsConversations)
        guard let erasure = reply.erasures.first else {
            throw Problem.notExecuted("\(ErasureState.pendingLimit) customers are being forgotten already")
        }
        services.logger.notice(
            "a customer is to be forgotten",
            metadata: ["tandem.customer": "\(text)", "tandem.by": "\(request.principal.subject)"])
        return APIAnswer(202, await progress(of: erasure, services)).with(
            "Location", "\(Route.base)/cluster/operations/\(Erasure.name(of: erasure.number))")
    }

    /// Waits until the customer is erased, so that the next read does not find it. It does not wait for open
    /// conversations. The erasure request is already committed, so a failure here does not fail the HTTP request.
    private static func progress(of asked: Erasure, _ services: APIServices) async -> JSONValue {
        let end = services.realNow + services.erasureTimeout
        var erasure = asked
        var found = ErasureReply([asked])
        while erasure.stage == .erasing, erasure.openConversations == 0, !Task.isCancelled {
            try? await Task.sleep(for: erasurePollInterval)
            let reply = try? await services.system.call(until: end) {
                try await services.system.erasures.find(asked.number)
            }
            guard let reply, let later = reply.erasures.first else { break }
            erasure = later
            found = reply
        }
        return view(erasure, in: found)
    }

    /// Returns the erasure operation with this name; nil for the name of another kind of operation.
    static func erasure(_ name: String, _ services: APIServices) async throws -> JSONValue? {
        guard let number = Erasure.number(named: name) else { return nil }
        let reply = try await services.system.erasures.find(number)
        return reply.erasures.first.map { view($0, in: reply) }
    }

    private static func view(_ erasure: Erasure, in reply: ErasureReply) -> JSONValue {
        let isSettled = reply.participants.isEmpty && reply.retained.isEmpty
        return .fields([
            "id": .text(Erasure.name(of: erasure.number)), "kind": "erasure",
            "state": .text(isSettled ? "\(erasure.stage)" : "awaitingApplications"),
            "awaiting": isSettled ? nil : .list(reply.participants.map { .text($0.id) }),
            "customers": .list(erasure.customers.map { .text($0.key) }),
            "openConversations": .integer(Int64(clamping: erasure.openConversations)),
            "createdAt": .time(erasure.asked),
            "endedAt": erasure.stage == .done && isSettled ? .time(erasure.changed) : nil,
        ])
    }

    private static func accesses(
        to id: CustomerID, _ services: APIServices
    ) async throws -> (items: [JSONValue], isWhole: Bool) {
        var list = try await AuditRoutes.list(of: id, after: .start, count: 200, services)
        var items: [JSONValue] = []
        var expiry = services.auditExpiry
        while let item = try await list.next() {
            let entry = try AuditEntry(decoding: item.content)
            guard try await expiry.keeps(entry.time, accessing: id) else { break }
            guard items.count < reportedAccesses else { return (items, false) }
            items.append(AuditRoutes.view(entry, of: item.entity.key))
        }
        return (items, true)
    }

    private static func report(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let text = request.parameter("id")
        let group = try await group(request, services)
        try await services.accesses.note(.report, of: group.members.map(\.id), by: request, services)
        let centre = try await services.rules()
        var selection = ReportSelection(of: group, for: request, services)
        let journey = try await selection.journey(centre)
        let conversations = try await selection.conversations()
        var isWhole = selection.isWhole
        var (exported, reasons, transcripts): ([JSONValue], [JSONValue], [JSONValue]) = ([], [], [])
        var (budget, items) = (reportedMessages, [JSONValue]())
        for view in conversations {
            let conversation = view.id
            exported.append(ConversationBody(view, services).body)
            if conversation.isTypedWorkItem,
                let item = try await WorkItemBody.read(conversation, withTicket: false, services)
            {
                items.append(item.body)
            }
            reasons += view.reasons.map { ["conversation": .text(conversation.key), "reason": .text($0.value)] }
            let (messages, rest) = try await TranscriptReader(view, services.node).page(from: .start, in: &budget)
            if rest != nil { isWhole = false }
            if messages.isEmpty { continue }
            transcripts.append(
                ["conversation": .text(conversation.key), "messages": .list(MessageBody.views(messages, in: view))])
        }
        let accesses = try await accesses(to: group.primary.id, services)
        if !accesses.isWhole || ArchiveGaps.isAnyFound { isWhole = false }
        let purposes = Set(journey.map(\.type)).sorted().compactMap { type in
            centre.eventTypes[type].map { EventType.json.view($0.document, id: type) }
        }
        services.logger.notice(
            "everything of a customer was told",
            metadata: ["tandem.customer": "\(text)", "tandem.by": "\(request.principal.subject)"])
        return APIAnswer(
            200,
            [
                "customer": CustomerBody.view(group.whole, at: services.now),
                "journey": .list(journey.map(JourneyBody.view)),
                "isWhole": .flag(isWhole), "omitsUnverified": .flag(selection.omitsUnverified),
                "conversations": .list(exported),
                "transcripts": .list(transcripts), "workItems": .list(items), "eventTypes": .list(purposes),
                "reasons": .list(reasons), "accesses": .list(accesses.items), "asOf": .time(services.now),
            ])
    }
}
