import AppCore
import Bots
import Database
import FlowEngine
import Flows
import Foundation
import JSONDocuments
import Languages
import Localization
import SaidValues
import TandemSDK
import TextAnalysis

/// The interface between a channel and the flows that run on its conversations.
///
/// A channel creates the conversation with ``lease`` and calls `start`. It passes each message of the customer through
/// `screen` before posting it, and calls `didPost` afterwards. Every call is safe to repeat.
package struct FlowChannel: Sendable {
    /// The part of a transcript that a run covers.
    package struct Passage: Sendable {
        package let numbers: Range<Int>
        /// Whether the run's open question is sensitive.
        package let isSensitive: Bool
    }

    package static let lease = NewLease(seconds: Int(RunJob.leaseMargin), holder: RunEffects.holder)
    /// A run starts after this long if the message that opens its conversation never arrives.
    private static let openingWait: TimeInterval = 30
    private static let threadRunsPerHour = 20
    private static let threadRunsPerDay = 50
    private static let guessNotice = CustomerText(
        """
        Your message was hidden, because it may answer an earlier confidential question. If it was about something \
        else, please send it again.
        """)

    let library: FlowLibrary
    let services: Services
    private let store: RunStore
    private let lookups: FlowLookups
    private var late: LateAnswers
    private var isSuspect = false

    package init(_ services: Services) {
        self.services = services
        library = FlowLibrary(services)
        store = RunStore(services: services)
        lookups = FlowLookups(services)
        late = LateAnswers(services: services)
    }

    package var phases: PhaseFlows { PhaseFlows(store: store, library: library, lookups: lookups) }

    /// Returns the channel with which to start runs for one message of a thread, and to screen it.
    /// - Parameters:
    ///   - thread: the ids of the thread's conversations, as an array.
    ///   - isSuspect: whether the ``LostSecrets`` may include the message.
    package func forMessage(in thread: SQL, isSuspect: Bool) -> FlowChannel {
        var channel = self
        channel.late.thread = thread
        channel.isSuspect = isSuspect
        return channel
    }

    /// Whether the message's thread has had so many runs that the customer may be an automatic responder.
    ///
    /// Only ended runs count, so that a repeated attempt to route the message gets the same result.
    package func isLooping() async throws -> Bool {
        try await services.database.query(
            """
            SELECT count(*) >= \(Self.threadRunsPerDay)
                OR count(*) FILTER (WHERE ended_at > \(services.now - 3_600)) >= \(Self.threadRunsPerHour) AS is_looping
            FROM flow_runs
            WHERE conversation = ANY(\(sql: late.thread)::text[]) AND ended_at > \(services.now - 86_400)
                AND phase IS NULL
            """)[0].get("is_looping")
    }

    /// Returns the latest published version of a flow, if conversations of this division may use it.
    package func program(_ id: String, for division: String?) async throws -> FlowProgram? {
        try await library.program(id, of: .conversation, for: division)
    }

    /// Returns a channel's flow. If it cannot be used, this logs the cause and returns nil, so that the queue takes
    /// over.
    package func usableProgram(_ id: String?, for division: String?) async throws -> FlowProgram? {
        guard let id else { return nil }
        return try await library.usableProgram(id, of: .conversation, for: division)
    }

    /// Starts one run for the conversation's lease, and returns its id; nil if the conversation has no such lease.
    /// - Parameter awaitsMessage: delays the first action until the customer's opening message is posted.
    @discardableResult
    package func start(
        _ program: FlowProgram, on conversation: Conversation, inputs: [String: String], awaitsMessage: Bool,
        isOnCall: Bool = false
    ) async throws -> String? {
        guard conversation.lease?.holder == RunEffects.holder else { return nil }
        let formats = program.bots.isEmpty ? nil : try await lookups.bots.sensitiveFormats(of: program.bots)
        var inputs = awaitsMessage ? try await services.masked(inputs) { $0.fields($1) } : inputs
        if let formats, awaitsMessage { inputs = inputs.mapValues { SpokenMasking.masked($0, formats: formats) } }
        if awaitsMessage, try await late.isConcealing(in: conversation.id) || isSuspect {
            inputs["message"] = Masking.placeholder
        }
        var progress = RunProgress(
            program, context: try await context(of: conversation), inputs: JSONValue(texts: inputs), now: services.now)
        progress.formats = formats
        progress.consumed = conversation.messageCount ?? 0
        progress.isOnCall = isOnCall
        if awaitsMessage {
            let number: Int = (conversation.messageCount ?? 0) + 1
            progress.opening = RunProgress.Opening(number: number, deadline: services.now + Self.openingWait)
            if let text = inputs["message"] { progress.hear(text, as: number) }
            let readsTurn = program.flow.inputs.contains { $0 == "message" || $0 == "quoted" }
            if readsTurn, TurnPause.mediaTypes.contains(conversation.mediaType) { progress.opening?.inputs = inputs }
        }
        let id = try await store.insert(progress, of: program, on: conversation)
        return id
    }

    /// Whether a run takes sensitive answers: it has asked for one, or talks through a bot.
    package static func awaitsSecret(in conversation: String, _ database: some SQLExecutor) async throws -> Bool {
        try await !database.query(
            """
            SELECT FROM flow_runs JOIN flow_run_states USING (id)
            WHERE conversation = \(conversation) AND (is_concealing OR masks IS NOT NULL)
            """
        ).isEmpty
    }

    /// Starts or continues a call's run, and returns when the conversation has left self-service.
    package func run(_ program: FlowProgram, on conversation: Conversation, line: any CallLine) async throws {
        guard let id = try await start(program, on: conversation, inputs: [:], awaitsMessage: false, isOnCall: true)
        else { return }
        _ = try await RunJob.drive(id, on: line, conversation, store, library, lookups)
    }

    /// Takes a call's run back to the flow's first step, without its variables. It has no effect before the run's start.
    package func restart(_ program: FlowProgram, on conversation: Conversation) async throws {
        guard let id = try await store.id(ofRunOn: conversation), let (run, stored) = try await store.load(id),
            var progress = stored
        else { return }
        progress.restart(program, context: try await context(of: conversation), now: services.now)
        try await store.save(progress, of: run)
    }

    /// Sends a conversation whose flow cannot continue to its fallback queue.
    package func fallBack(_ conversation: Conversation) async throws {
        guard let lease = conversation.lease, lease.state == "active" else { return }
        var effects = RunEffects(services, conversation: conversation, lease: lease.number)
        try await effects.fallBack()
    }

    /// Completes a conversation whose customer has left after being served, so that it does not count as abandoned.
    package func complete(_ conversation: Conversation) async throws {
        guard let lease = conversation.lease, lease.state == "active" else { return }
        var effects = RunEffects(services, conversation: conversation, lease: lease.number)
        try await effects.end()
    }

    /// Returns the variables with which a flow starts.
    package func context(of conversation: Conversation) async throws -> JSONValue {
        try await RunEffects(services, conversation: conversation, lease: 0).context()
    }

    /// Performs a lookup for a flow that runs without a lease.
    package func perform(_ lookup: FlowLookup, division: String?) async -> FlowResult {
        await lookups.perform(lookup, division: division, cluster: RunEffects.client(services, division: division))
    }

    /// Returns the message to post. A sensitive answer is stored encrypted for the flow, and replaced by a placeholder.
    /// So are the sensitive parts of a message to a bot. An answer to the flow after the agent is marked, so that the
    /// ended conversation accepts it.
    /// - Parameters:
    ///   - key: the sender's id of the message.
    ///   - isSensitive: conceals the message even if no sensitive question is open any more.
    package func screen(
        _ message: NewMessage, in conversation: String, key: String, isSensitive: Bool
    ) async throws -> NewMessage {
        let answers = ConcealedAnswers(services: services, conversation: conversation)
        let decision = try await answers.decision(
            for: message.text, key: key, isSensitive: isSensitive, isButton: message.choice != nil,
            isSuspect: isSuspect, late: late
        ) { try await phases.takes(message, for: $0, mediaType: $1) }
        var shown =
            decision.replacement.map { NewMessage($0, from: message.from, attachments: message.attachments) } ?? message
        if decision.isAfterEnd == true { shown.afterEnd = true }
        return shown
    }

    /// Returns the condition that a screened message needs the call of `didPost`.
    package func awaitsPost(in conversation: String, key: String) -> SQL {
        ConcealedAnswers(services: services, conversation: conversation).hasInput(key)
    }

    /// Lets the conversation's run, if it has one, respond without waiting for the feed. Asks the customer to repeat
    /// a concealed message that may have been no secret.
    package func didPost(_ number: Int, in conversation: String, key: String, mayRespond: Bool = true) async throws {
        let answers = ConcealedAnswers(services: services, conversation: conversation)
        guard let isGuess = try await answers.record(number, key: key, late: late) else { return }
        if isGuess, mayRespond {
            let cluster = RunEffects.client(services, division: nil)
            let current = try await cluster.conversationIfPresent(conversation)
            let language: LanguageTag? = if let current { try await services.language(of: current) } else { nil }
            try await cluster.postOnce(
                services.catalogue.text(Self.guessNotice, in: language), in: conversation, key: "hidden-\(number)")
        }
        try await store.wake(conversation: conversation)
    }

    /// Lets a run that waits for the rest of the customer's turn wait longer.
    package static func didType(in conversation: String, _ services: Services) {
        services.hub.publish(TurnPause.typingSignal(in: conversation))
    }

    /// Returns the flow that has last started on a conversation by some time.
    package func flow(of conversation: String, before time: Date) async throws -> String? {
        try await RunHistory(services: services).flow(of: conversation, before: time)
    }

    /// Returns the latest passage first. That of a run which has not ended yet overlaps all later ones.
    package func passages(of conversation: String) async throws -> [Passage] {
        try await RunHistory(services: services).passages(of: conversation)
    }
}
