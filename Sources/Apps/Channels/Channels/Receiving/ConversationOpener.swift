import AppCore
import Database
import FlowEngine
import FlowRuns
import Foundation
import JSONDocuments
import Languages
import Localization
import Tables
import TandemSDK

/// Creates or reopens a thread's conversation. The thread's id makes this safe to repeat.
struct ConversationOpener {
    let thread: ChannelThread
    let context: ChannelContext

    private var cluster: TandemClient { context.cluster }
    private var routing: ChannelRouting { context.account.routing }

    /// Returns the conversation, and the automatic response that follows the message.
    func open(
        for entry: Inbox.Entry, after previous: String?, _ flows: FlowChannel
    ) async throws -> (conversation: String, response: String?) {
        let message = entry.message
        let route = routing.route(for: message)
        let hours = try await OpeningJob.hours(of: context)
        var request = request(for: message, route, isOpen: hours == "open")
        let opening = try await LostMessages.opening(row: entry.id, message, context.services)
        request.attributes?[Conversation.threadAttribute] =
            try ThreadRecord(key: thread.key, address: thread.address, opening: opening).sealed(context)
        try await ChannelNotice.aim(&request, atNoticeIn: thread, after: previous, context.services)
        let chat = try await AnsweredChat(message, context)
        try await chat?.aim(&request)
        let isReturning = try await aimAtLastAgent(of: previous, in: message.route?.queue, &request)
        var flow = isReturning || !message.allowsAutomaticResponse ? nil : route.flow
        if flow != nil, previous != nil, try await flows.isLooping() { flow = nil }
        let program = try await flows.usableProgram(flow, for: context.account.division)
        let waitsForOpening = program == nil && hours != "open"
        request.lease = program != nil ? FlowChannel.lease : waitsForOpening ? OpeningJob.lease : nil
        let language = try await language(of: request.customerUnverified == true ? nil : request.customer)
        if let language { request.attributes?[LanguageTag.attribute] = language.text }
        LanguageRouting(context.services).prefer(in: &request)

        let conversation = try await create(request, forMessageAt: entry.time)
        try await chat?.shareCustomer(with: conversation, basis: request.customerBasis)
        if let program {
            var inputs = ["message": message.text.storable(4_000), "subject": message.subject ?? ""]
            inputs["payload"] = message.choice
            try await flows.start(program, on: conversation, inputs: inputs, awaitsMessage: true)
        }
        var template = conversation.messageCount ?? 0 == 0 ? route.acknowledgement : nil
        if waitsForOpening {
            try await context.services.jobs.schedule(OpeningJob.name, key: conversation.id, at: context.services.now)
            template = (hours == "emergency" ? routing.emergencyMessage : nil) ?? routing.closedMessage ?? template
        }
        // A treatment's greeting can reveal the customer's data, so it is never public, and answers no claim.
        let isPrivate = message.visibility == .private && conversation.customerBasis != .routedClaim
        let isGreeted = conversation.messageCount ?? 0 == 0 && program == nil && isPrivate
        let greeting = isGreeted && !waitsForOpening ? conversation.treatment?.message?.nonBlank : nil
        let variant = routing.translations.translator(for: language)
        let name = PersonName(thread.name ?? "").full
        let response =
            greeting.map(variant)
            ?? template.map(variant)?.filling(["name": name, "subject": message.subject ?? ""])
        guard let response, message.allowsAutomaticResponse,
            try await AutomaticResponses(thread: thread, context: context).admit(response, in: conversation.id)
        else { return (conversation.id, nil) }
        return (conversation.id, response)
    }

    /// Prefers the language in the customer's record to the account's.
    private func language(of contact: NewConversation.Contact?) async throws -> LanguageTag? {
        let isUsed =
            routing.ownLanguage != nil || routing.translations != nil || LanguageRouting(context.services).isInUse
        guard isUsed, let contact else { return routing.ownLanguage }
        do {
            let record = try await cluster.resolveCustomer(contact).customer
            return LanguageTag(attributes: record?.attributes ?? [:]) ?? routing.ownLanguage
        } catch let error as TandemError where error.status == 422 {
            return routing.ownLanguage
        }
    }

    /// Falls back to the account's default queue, and then to an anonymous customer, if the cluster
    /// refuses the request.
    func create(_ request: NewConversation, forMessageAt time: Date? = nil) async throws -> Conversation {
        var plain = thread.conversationRequest(context)
        plain.threadKey = request.threadKey
        plain.attributes = request.attributes
        plain.lease = request.lease
        plain.customerUnverified = request.customerUnverified
        plain.customerBasis = request.customerBasis
        var attempt = request
        var isPlain = false
        while true {
            do {
                let conversation = try await cluster.createConversation(attempt)
                try await adopt(conversation, forMessageAt: time)
                return conversation
            } catch TandemError.refused(let refusal) where refusal.status == 409 || refusal.status == 422 {
                if attempt.customer != nil,
                    refusal.errors?.contains(where: { $0.pointer.hasPrefix("/customer") }) == true
                {
                    attempt.customer = nil
                    plain.customer = nil
                    continue
                }
                guard !isPlain else { throw TandemError.refused(refusal) }
                context.services.failures.report(
                    "a channel's routing was refused; its default queue is used", TandemError.refused(refusal),
                    ["account": "\(context.key)"])
                attempt = plain
                isPlain = true
            }
        }
    }

    private func adopt(_ conversation: Conversation, forMessageAt time: Date?) async throws {
        let database = context.services.database
        if let time {
            try await InputsInFlight(context.services).didOpen(
                conversation.id, from: ChannelData.identifiers(of: thread.address, on: context.channel),
                receivedAt: time, in: database)
        }
        do {
            try await thread.adopt(conversation.id, context)
        } catch {
            // An erasure has deleted the thread with its message, so no agent could answer.
            if try await ChannelThread.read(thread.id, in: database) == nil {
                _ = try? await cluster.abandonConversation(conversation.id)
            }
            throw error
        }
    }

    private func request(for message: IncomingMessage, _ route: RouteChoice, isOpen: Bool) -> NewConversation {
        var request = thread.conversationRequest(context)
        request.serviceLine = route.queue == nil && isOpen ? routing.serviceLine : nil
        request.queue = request.serviceLine == nil ? route.queue ?? routing.queue : nil
        request.skills = route.skills.prefix(50).map {
            SkillRequest($0.skill, minimumProficiency: $0.minimumProficiency)
        }
        request.customerUnverified = message.isSenderUnverified
        request.customerBasis =
            message.senderBasis ?? (message.isSenderUnverified == true ? .claim : context.account.senderBasis)
        request.language = routing.language
        request.priority = route.priority
        request.threadKey = thread.id
        request.routing = .init()
        request.routing?.subscriber = route.subscriber
        request.attributes?["subject"] = message.subject?.nonBlank
        request.attributes?["category"] = route.category
        if context.account.capabilities.posts != nil { request.attributes?["visibility"] = message.visibility.rawValue }
        return request
    }

    /// Continues in the previous queue if the thread is fresh and its last agent is available. Returns whether it does.
    /// - Parameter required: the queue that an escalation names. It takes precedence, with its skills.
    private func aimAtLastAgent(
        of previous: String?, in required: String?, _ request: inout NewConversation
    ) async throws -> Bool {
        guard routing.lastAgent, let previous, let before = try await cluster.conversationIfPresent(previous),
            required == nil || required == before.queue,
            let last = before.segments.last(where: { $0.role == "owner" && $0.connectedAt != nil })?.agent
        else { return false }
        let queue: Queue
        let agent: Agent
        do {
            queue = try await cluster.queue(before.queue)
            agent = try await cluster.agent(last)
        } catch let error as TandemError where error.status == 404 {
            return false
        }
        let isFresh = queue.continues(before, by: request.mediaType, at: context.services.now)
        guard isFresh, agent.onQueue, agent.routingStatus != "notResponding", agent.queues.contains(before.queue) else {
            return false
        }
        if required == nil {
            request.queue = before.queue
            request.serviceLine = nil
            request.skills = before.skills
        }
        request.routing?.lastAgent = last
        if queue.routing?.stages?.lastAgent == nil, request.routing?.subscriber == nil {
            request.routing?.direct = last
        }
        return true
    }
}
