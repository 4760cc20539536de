import AppCore
import Database
import FlowEngine
import Flows
import Foundation
import JSONDocuments
import TandemSDK

/// The interface to the flows that run while a customer waits, and after the agent.
///
/// A job starts them on written conversations, and a call runs its own. Every call is safe to repeat.
package struct PhaseFlows: Sendable {
    /// The flow of a conversation's present phase.
    package struct Status: Sendable {
        /// The number that its first message has or will have; nil unless it is running.
        package let firstMessage: Int?
        package let hasAskedForRating: Bool
    }

    /// The results of all flows of an ended interaction.
    package struct Results: Sendable {
        package var invitation: InvitationChoice?
        package var ratings: [FlowChoices.Rating] = []
        /// The flow that has asked for the ratings.
        package var flow: (id: String, name: String, division: String?)?
    }

    static let jobName = "flow-runs.start"
    /// An agent who is free gets the offer before any flow speaks.
    static let startDelay: TimeInterval = 1
    /// After an outage, no flow starts later than this after the agent.
    private static let startPeriod: TimeInterval = 120
    /// A call has started its flow this long after the end, if the caller is still there.
    private static let callStartPeriod: TimeInterval = 5
    /// Enough of the newest messages to find the agent's last reply.
    private static let recentMessages = 50

    let store: RunStore
    let library: FlowLibrary
    let lookups: FlowLookups

    private var services: Services { store.services }
    private var phases: PhaseStore { PhaseStore(services: services) }
    private var cluster: TandemClient { RunEffects.client(services, division: nil) }

    /// The topic of a signal that follows the start and the end of each of these runs.
    package static func topic(of conversation: String) -> String { "flow-runs/phases/\(conversation)" }

    var startJob: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 5), ownSlots: 16, isInteractive: true) { job in
            guard let conversation = try await cluster.conversationIfPresent(job.key) else { return .done }
            // Its ticket is on the way to the queue.
            if conversation.state == "new" { return .again(at: services.now + Self.startDelay) }
            _ = try await status(of: conversation)
            return .done
        }
    }

    /// Returns the status of a written conversation's flow, which it starts if that is due.
    /// - Parameter startsWaiting: false leaves the start for a waiting customer to the job.
    package func status(of conversation: Conversation, startsWaiting: Bool = true) async throws -> Status? {
        guard conversation.mediaTypeValue != .voice, let phase = RunPhase(of: conversation) else { return nil }
        var run = try await phases.run(phase.number(in: conversation), on: conversation)
        if run == nil, startsWaiting || phase == .afterAgent, try await start(phase, on: conversation) != nil {
            run = try await phases.run(phase.number(in: conversation), on: conversation)
        }
        guard let run else { return nil }
        return Status(
            firstMessage: run.state == .running ? run.firstMessage : nil,
            hasAskedForRating: run.choices?.ratings.isEmpty == false)
    }

    /// Returns the condition that one of these flows is running on the conversation with this id.
    package static func isRunning(on id: SQL) -> SQL {
        """
        EXISTS (SELECT FROM flow_runs
            WHERE flow_runs.conversation = \(sql: id) AND phase IS NOT NULL AND flow_runs.state = 'running')
        """
    }

    /// Starts or continues the flow of a call's present phase.
    /// - Returns: whether a flow has run to its end without a failure.
    @discardableResult
    package func run(on conversation: Conversation, line: any CallLine) async throws -> Bool {
        guard let phase = RunPhase(of: conversation) else { return false }
        var id = try await phases.run(phase.number(in: conversation), on: conversation)?.id
        if id == nil { id = try await start(phase, on: conversation) }
        guard let id, let (_, progress) = try await store.load(id) else { return false }
        let drive: @Sendable () async throws -> Bool = {
            let job = try await RunJob.drive(id, on: line, conversation, store, library, lookups)
            guard let job, try await job.finishPhase() == .completed else { return false }
            try await line.finishSpeaking()
            return true
        }
        guard let limit = progress?.phase?.limit else { return try await drive() }
        return try await withTimeLimit(.seconds(max(0, limit.timeIntervalSince(services.now))), drive) ?? false
    }

    /// Stops the flow of the conversation's present phase.
    /// - Parameter failure: the cause, unless the customer has left.
    package func stop(on conversation: Conversation, failure: String? = nil) async throws {
        guard let phase = RunPhase(of: conversation),
            let id = try await phases.run(phase.number(in: conversation), on: conversation)?.id
        else { return }
        while let (run, stored) = try await store.load(id) {
            var progress = stored
            if let failure { progress?.fail(failure) }
            do {
                return try await store.finish(run, progress, as: failure == nil ? .abandoned : .failed, queue: nil)
            } catch is RunStore.Overtaken {
                continue
            }
        }
    }

    /// Returns nil while the flow after the agent is running, or is about to.
    package func results(of conversation: Conversation, after previous: Date?, until end: Date) async throws -> Results?
    {
        // An interaction's job can come first.
        _ = try await status(of: conversation, startsWaiting: false)
        let runs = try await phases.runs(on: conversation.id, after: previous, until: end)
        var results = Results(invitation: runs.compactMap { $0.choices?.invitation }.last)
        guard let last = runs.last(where: { $0.phase == .afterAgent }) else {
            guard conversation.mediaTypeValue == .voice, services.now < end + Self.callStartPeriod else {
                return results
            }
            return try await phases.flow(for: .afterAgent, in: conversation) == nil ? results : nil
        }
        guard last.state != .running else { return nil }
        results.ratings = last.choices?.ratings ?? []
        let flow = try await library.flow(last.flow, version: last.version)
        results.flow = (last.flow, flow?.name ?? last.flow, flow?.division)
        return results
    }

    /// Whether a message in an ended conversation is for its running flow. In a thread, anything but an answer is a new
    /// request, which must reopen the conversation.
    func takes(_ message: NewMessage, for id: String, mediaType: String) async throws -> Bool {
        guard mediaType == "message" else { return true }
        guard let progress = try await store.load(id)?.progress, progress.flow.status == .message else { return false }
        let text = message.choice?.payload ?? message.text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !text.isEmpty, message.attachments.isEmpty else { return false }
        let program = try await library.program(for: progress.flow)
        let reply = SurveyReply(
            text: String(text.trimmingPrefix(CardMessage.payloadPrefix)), isButton: message.choice != nil,
            delay: services.now.timeIntervalSince(progress.waitingSince ?? services.now))
        return program.takes(reply, in: progress.flow, now: services.now)
    }

    /// Returns the run's id; nil if no flow is due.
    private func start(_ phase: RunPhase, on conversation: Conversation) async throws -> String? {
        let now = services.now
        guard phase.isDue(in: conversation), now < (conversation.endedAt ?? now) + Self.startPeriod,
            let (flow, settings) = try await phases.flow(for: phase, in: conversation),
            try await canReachCustomer(of: conversation), try await !phases.hasTooManyRuns(on: conversation.id),
            try await phase == .waiting ? true : !ConversationEnd(services).isBySupervisor(conversation),
            let program = try await library.usableProgram(flow, of: phase.kind, for: conversation.division)
        else { return nil }
        var context = try await RunEffects(services, conversation: conversation, lease: 0).context()
        var own = PhaseProgress(served: conversation.served.count)
        if phase == .waiting {
            context = context.setting("wait", to: conversation.waitFacts(now: now).json)
        } else {
            let id = conversation.served.last?.agent ?? ""
            let name = try await cluster.ifPresent { try await $0.agent(id) }?.name
            context = context.setting("agent", to: .fields(["id": .text(id), "name": name.map(JSONValue.text)]))
            let seconds =
                conversation.mediaTypeValue == .message
                ? 60 * (settings?.afterAgentMessagingMinutes ?? QueueFlows.standardMessagingMinutes)
                : settings?.afterAgentSeconds ?? QueueFlows.standardSeconds
            own.limit = now + TimeInterval(seconds)
        }
        var progress = RunProgress(program, context: context, inputs: [:], now: now)
        progress.consumed = conversation.messageCount ?? 0
        progress.isOnCall = conversation.mediaTypeValue == .voice
        progress.phase = own
        let id = try await store.insert(progress, of: program, on: conversation, in: phase)
        store.announcePhase(of: conversation.id)
        return id
    }

    private func canReachCustomer(of conversation: Conversation) async throws -> Bool {
        guard conversation.endedAt != nil, conversation.mediaTypeValue != .voice else { return true }
        for channel in services.providers(of: (any AfterAgentChannel.Type).self)
        where try await channel.canContinue(conversation, services) {
            guard conversation.mediaTypeValue == .message else { return true }
            // An agent who closes a "thank you" or spam without a reply has served no one.
            let since = conversation.served.last?.connectedAt ?? .distantPast
            return try await cluster.messages(in: conversation.id, limit: Self.recentMessages).contains {
                $0.from == "agent" && $0.time >= since
            }
        }
        return false
    }
}
