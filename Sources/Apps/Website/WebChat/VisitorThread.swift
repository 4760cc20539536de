import AppCore
import Database
import FlowEngine
import FlowRuns
import Foundation
import Languages
import Localization
import MessageStore
import TandemSDK

/// A visitor's conversations in the cluster.
struct VisitorThread: Sendable {
    /// The most messages, and conversations, that one read returns: the newest ones.
    private static let messageLimit = 1_000
    static let conversationLimit = 20
    static let chatEnded = Problem(
        409, "chat-ended", "The chat has ended", "This chat has ended. Start a new one to write again.")

    let cluster: TandemClient
    let hours: OpeningHours
    let staffing: WidgetStaffing
    private let services: Services
    private let sessions: VisitorSessions
    private let flows: FlowChannel
    private let agentNames = ExpiringCache<String, String?>(lifetime: 60, capacity: 10_000)

    init(_ services: Services, sessions: VisitorSessions) {
        self.services = services
        self.sessions = sessions
        cluster = services.cluster.client(forChannel: WebChat.channel)
        flows = FlowChannel(services)
        hours = OpeningHours(services)
        staffing = WidgetStaffing(services)
    }

    /// Messaging accepts messages at any time.
    func requireOpen(_ deployment: WebDeployment, for mode: WebDeployment.Mode, _ details: VisitorDetails) async throws
    {
        guard mode == .chat, try await !hours.state(of: deployment, topic: details.topic).isOpen else { return }
        throw closed(deployment.closedMessage, deployment, details)
    }

    func send(_ message: NewWidgetMessage, from visitor: Visitor) async throws -> MessageID {
        let attachments = try await Attachments(services).attachments(message.files, of: visitor.session.fileOwner)
        return try await send(message, with: attachments, from: visitor)
    }

    /// - Parameter attachments: those of the message's files, which the caller has checked.
    func send(
        _ message: NewWidgetMessage, with attachments: [Attachment], from visitor: Visitor
    ) async throws -> MessageID {
        let session = visitor.session
        let files = Attachments(services)
        let offering = try message.choice.map { try MessageID($0.message, in: session.conversations) }
        let deployment = visitor.deployment
        var concernsFlow = deployment.flow != nil || session.details.visit != nil
        var isSuspect = false
        if concernsFlow, let latest = session.conversations.last {
            isSuspect = try await LostSecrets(services).mayInclude(.init(at: services.now), after: latest) {
                try await self.flows.usableProgram(deployment.flow, for: deployment.division)
            }
        }
        let flows = self.flows.forMessage(in: "\(session.conversations)", isSuspect: isSuspect)
        var delivery = InboundMessages.Delivery(
            current: session.conversations.last, refusalAfterEnd: session.mode == .chat ? Self.chatEnded : nil,
            open: { try await open(visitor, with: message, flows) },
            message: { conversation in
                try await files.link(message.files, to: conversation)
                var posted = message.content(in: conversation, offering: offering)
                posted.attachments = attachments
                let shown = try await flows.screen(
                    posted, in: conversation, key: message.clientId, isSensitive: message.sensitive == true)
                if shown.text != posted.text || shown.afterEnd == true { concernsFlow = true }
                return shown
            })
        delivery.directForm = { message.content(in: $0, offering: offering) }
        let receipt = try await InboundMessages(channel: WebChat.channel, services).deliver(
            message.clientId, in: session.id, delivery)
        if concernsFlow {
            try await flows.didPost(receipt.number, in: receipt.conversation, key: message.clientId)
        }
        return MessageID(conversation: receipt.conversation, number: receipt.number)
    }

    /// Reports that the visitor has received or read the conversation up to this message.
    func report(_ progress: DeliveryReport.Progress, upTo message: MessageID) async throws {
        try await report(DeliveryReport(progress, includeEarlier: true), of: message)
    }

    func report(_ report: DeliveryReport, of message: MessageID) async throws {
        do {
            try await cluster.reportDelivery(report, of: message.number, in: message.conversation)
        } catch let error as TandemError where error.status == 404 || error.status == 422 {
            // The conversation was erased or deleted, or the cluster's version floor has no delivery states yet.
        }
    }

    func markRead(_ message: MessageID) async throws {
        // The cluster comes first, so that the agent sees the receipt during an outage too.
        try await report(.read, upTo: message)
        _ = try await services.failingFast { [services] in
            try await ReadMarks.advance(message.conversation, customer: message.number, services)
        }
    }

    /// Returns the session's messages after `cursor`, oldest first.
    func messages(of visitor: ChatVisitor, after cursor: MessageID?) async throws -> [WidgetMessage] {
        var result: [WidgetMessage] = []
        let conversations = visitor.conversations.drop { cursor != nil && $0 != cursor?.conversation }
        for conversation in conversations.suffix(Self.conversationLimit).reversed()
        where result.count < Self.messageLimit {
            let after = cursor.flatMap { $0.conversation == conversation ? $0.number : nil } ?? 0
            var views: [WidgetMessage] = []
            do {
                for message in try await cluster.messages(
                    in: conversation, after: after, limit: Self.messageLimit - result.count)
                {
                    views.append(try await view(of: message, in: conversation))
                }
            } catch let error as TandemError where error.status == 404 {
                continue
            }
            result = try await markingFlows(in: views) + result
        }
        return result
    }

    func status(of visitor: ChatVisitor) async throws -> WidgetStatus {
        var status = WidgetStatus(token: try visitor.token.text(services))
        if visitor.stored == nil { status.degraded = true }
        if let stored = visitor.stored, stored.deployment.mailbox != nil, stored.session.mailAddress != nil {
            status.mailsReplies = true
        }
        guard let id = visitor.conversations.last else { return status }
        let marks = try await services.ifDatabaseAvailable { try await ReadMarks.of(id, services) }
        if marks == nil { status.degraded = true }
        let conversation = try await cluster.conversationIfPresent(id)
        status.state = conversation.map(Self.state) ?? .ended
        status.conversation = id
        status.agentRead = marks?.agent ?? 0
        status.customerRead = marks?.customer ?? 0
        status.position = conversation?.position
        status.waitSeconds = conversation?.ewt.flatMap { Int(exactly: $0.seconds.rounded()) }
        if let conversation, await staffing.waitsForNobody(conversation) { status.unstaffed = true }
        if status.state != .ended { status.agentName = try await name(ofAgent: conversation?.owner) }
        var flow: PhaseFlows.Status?
        if let conversation, marks != nil { flow = try await flowStatus(of: conversation) }
        status.flowStart = flow?.firstMessage
        if status.state == .ended, status.flowStart != nil { status.state = .selfService }
        if let stored = visitor.stored, stored.deployment.askRating, status.state == .ended,
            flow?.hasAskedForRating != true, let segment = conversation?.segmentToRate
        {
            let isRated = stored.session.ratedSegment == segment.id || stored.session.ratedConversation == id
            status.rating = isRated ? .given : .wanted
        }
        return status
    }

    /// Starts the flow after the agent if that is due, so that the widget does not show the end before it.
    func flowStatus(of conversation: Conversation) async throws -> PhaseFlows.Status? {
        guard [.waiting, .ended].contains(Self.state(of: conversation)) else { return nil }
        return try await services.ifDatabaseAvailable {
            try await flows.phases.status(of: conversation, startsWaiting: false)
        } ?? nil
    }

    static func state(of conversation: Conversation) -> WidgetStatus.State {
        switch conversation.state {
        case "ended": .ended
        case "connected": .connected
        case "selfService": .selfService
        case "held", "parked", "snoozed": .held
        default: .waiting
        }
    }

    /// Writes a last system message, then abandons the conversation if it waits and ends it otherwise.
    func close(_ id: String, saying original: String, _ translations: Translations? = nil) async throws {
        guard let conversation = try await cluster.conversationIfPresent(id) else { return }
        let late = try await services.ifDatabaseAvailable { () -> LanguageTag? in
            try await sessions.didClose(conversation)
            if conversation.endedAt != nil { try await flows.phases.stop(on: conversation) }
            return try await services.language(of: conversation)
        }
        guard conversation.endedAt == nil else { return }
        let language = late.flatMap(\.self) ?? conversation.language
        let text = services.catalogue.text(authored: original, translations, in: language)
        // A messaging conversation can end several times, each with more segments than before.
        try await cluster.postOnce(text, in: id, key: "closing-\(conversation.segments.count)")
        if [.waiting, .selfService].contains(Self.state(of: conversation)),
            try await unlessConflict({ try await cluster.abandonConversation(id) })
        {
            return
        }
        try await unlessConflict { try await cluster.endConversation(id) }
    }

    /// Creates the conversation, or reopens it within the queue's threading window.
    /// The session's id makes this repeatable.
    private func open(_ visitor: Visitor, with message: NewWidgetMessage, _ flows: FlowChannel) async throws -> String {
        let session = visitor.session
        let deployment = visitor.deployment
        // The applications' erasure can lag, and the session's details would bring the erased customer back.
        if let last = session.conversations.last, try await cluster.conversationIfPresent(last)?.isErased == true {
            throw Visitors.sessionExpired
        }
        try await requireOpen(deployment, for: session.mode, session.details)
        let referral = try await visitor.referral(services)
        let program = try await flows.usableProgram(
            referral?.target.map(\.flow) ?? deployment.flow, for: deployment.division)
        var request = Self.request(for: visitor, referral)
        if session.subject != nil {
            request.customer = try await contact(of: session)
            request.customerUnverified = false
            request.customerBasis = .signIn
        } else if request.customer != nil, deployment.routeByClaim == true || !deployment.greetVerifiedOnly {
            request.customerBasis = .routedClaim
        }
        if program != nil { request.lease = FlowChannel.lease }
        LanguageRouting(services).prefer(in: &request)
        let conversation: Conversation
        do {
            conversation = try await cluster.createConversation(request)
        } catch let error as TandemError where error.status == 409 {
            throw closed(deployment.closedMessage, deployment, session.details)
        } catch let error as TandemError where error.status == 422 {
            // The reason concerns the centre's configuration, and is not for visitors.
            services.failures.report(
                "the cluster refused a web conversation", error, ["deployment": "\(session.deployment)"])
            throw closed(CustomerText("Chat is not available at the moment.").english, deployment, session.details)
        }
        if let program {
            let inputs = [
                "topic": Self.topic(of: visitor).id, "message": message.sensitive == true ? "" : message.text,
            ]
            try await flows.start(program, on: conversation, inputs: inputs, awaitsMessage: true)
        } else if !session.conversations.contains(conversation.id),
            let greeting = await TreatmentGreeting(cluster: cluster).text(
                for: conversation,
                hidingRecord: deployment.greetVerifiedOnly && request.customerBasis == .routedClaim)
        {
            let variant = deployment.translations.text(greeting, in: conversation.language)
            try await cluster.postOnce(variant, in: conversation.id, key: "greeting")
        }
        try await sessions.add(conversation.id, to: session, line: deployment.hoursServiceLine, referral)
        return conversation.id
    }

    /// Returns the identifiers of a signed-in customer.
    func contact(of session: VisitorSession) async throws -> NewConversation.Contact {
        guard let email = session.details.email else {
            return .init(externalId: session.externalId ?? session.subject.map { "web-\($0.prefix(32))" })
        }
        // In messaging, the cluster looks for an address only if there is no id.
        if session.mode == .messaging, let id = session.externalId,
            try await cluster.customers(with: .externalId(id)).isEmpty
        {
            return .init(email: email)
        }
        return .init(email: email, externalId: session.externalId)
    }

    /// Marks the messages of flows among those of one conversation.
    private func markingFlows(in messages: [WidgetMessage]) async throws -> [WidgetMessage] {
        guard let newest = messages.last, messages.contains(where: { $0.from == "system" }) else { return messages }
        let passages =
            try await services.ifDatabaseAvailable { try await flows.passages(of: newest.conversation) } ?? []
        return messages.map { message in
            guard message.from == "system", let passage = passages.first(where: { $0.numbers.contains(message.number) })
            else { return message }
            var marked = message
            marked.automated = true
            if passage.isSensitive, message.number == newest.number { marked.sensitive = true }
            return marked
        }
    }

    /// The visitor's topic may have been removed since the session began.
    private static func topic(of visitor: Visitor) -> WebTopic {
        visitor.deployment.topics.first { $0.id == visitor.session.details.topic } ?? visitor.deployment.topics[0]
    }

    private static func request(for visitor: Visitor, _ referral: Referral?) -> NewConversation {
        let session = visitor.session
        let details = visitor.session.details
        let topic = topic(of: visitor)
        var request = NewConversation(
            mediaType: session.mode.mediaType, queue: topic.queue, serviceLine: topic.serviceLine)
        request.skills = topic.skillRequests
        request.language = topic.language
        request.priority = topic.priority
        if let target = referral?.target {
            request.queue = target.queue
            request.serviceLine = nil
            request.language = nil
            request.skills = target.skills.map { SkillRequest($0) }
        }
        request.customer = details.email?.trimmed.map { NewConversation.Contact(email: $0) }
        var attributes = (details.attributes ?? [:]).filter { !ReservedAttributes.contain($0.key) }
        for (name, value) in referral?.attributes ?? [:] { attributes[name.rawValue] = value }
        attributes["channel"] = WebChat.channel
        attributes["deployment"] = session.deployment
        attributes["topic"] = referral?.target == nil ? topic.label : nil
        attributes[Conversation.threadAttribute] = session.mode == .chat ? nil : session.id
        attributes["page"] = details.page?.trimmed
        attributes[CustomerZone.attribute] = attributes[CustomerZone.attribute] ?? details.timeZone?.trimmed
        attributes[LanguageTag.attribute] = attributes[LanguageTag.attribute] ?? details.language
        attributes["visitorName"] = details.name?.trimmed
        request.attributes = attributes
        if session.mode == .chat { request.externalId = session.id } else { request.threadKey = session.id }
        return request
    }

    /// Returns false if the conversation's state has changed so that the command no longer applies.
    @discardableResult
    private func unlessConflict(_ command: () async throws -> Conversation) async throws -> Bool {
        do {
            _ = try await command()
            return true
        } catch let error as TandemError where error.status == 409 {
            return false
        }
    }

    private func view(of message: Message, in conversation: String) async throws -> WidgetMessage {
        let attachments = message.attachments.filter { $0.redacted != true }.map { attachment in
            let file = Attachments.fileID(of: attachment)
            return WidgetMessage.WidgetAttachment(
                name: attachment.name, contentType: attachment.contentType, file: file,
                url: file == nil ? attachment.url : nil)
        }
        return WidgetMessage(
            id: MessageID(conversation: conversation, number: message.number).description, conversation: conversation,
            number: message.number, from: message.from, agentName: try await name(ofAgent: message.agent),
            text: message.text.isEmpty && attachments.isEmpty ? Redaction.placeholder : message.text,
            time: message.time, attachments: attachments, quickReplies: message.quickReplies, cards: message.cards)
    }

    func name(ofAgent id: String?) async throws -> String? {
        guard let id else { return nil }
        return try await agentNames.value(for: id, now: services.now) {
            do {
                return try await cluster.agent(id).name
            } catch let error as TandemError where error.status != nil {
                return nil
            }
        }
    }

    private func closed(_ message: String, _ deployment: WebDeployment, _ details: VisitorDetails) -> Problem {
        let text = services.catalogue.text(authored: message, deployment.translations, in: details.languageTag)
        return Problem(409, "closed", "Chat is closed", text)
    }
}
