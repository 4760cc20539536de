import CallControl
import FlowEngine
import FlowRuns
import Foundation
import JSONDocuments
import PhoneSetup
import TandemSDK

/// Runs a flow for a caller.
struct CallerFlows {
    /// A flow is continued this often after a failure of the database or the cluster.
    private static let flowAttempts = 4

    let line: CallerLine

    /// A flow that cannot run leaves the caller in its fallback queue.
    func run(in session: isolated CallSession) async throws {
        for attempt in 1...Self.flowAttempts {
            do {
                if attempt > 1 { try await session.reread() }
                guard let conversation = session.conversation, conversation.state == "selfService",
                    let program = try await session.exchange.flows.usableProgram(
                        session.stored.flow, for: conversation.division)
                else { break }
                if program.namesQueueFlows { session.stored.namesQueueFlows = true }
                if session.stored.restartsFlow == true,
                    try await !ReturnedCaller(line: line).restart(program, in: session)
                {
                    break
                }
                try await session.exchange.flows.run(
                    program, on: session.conversation ?? conversation,
                    line: FlowLine(session: session, line: line, agent: nil))
                try await session.reread()
                break
            } catch {
                try Task.checkCancellation()
                session.exchange.report("a call's flow was interrupted", error)
                try await Task.sleep(for: .milliseconds(500))
            }
        }
        if let conversation = session.conversation { try await session.exchange.flows.fallBack(conversation) }
    }

    /// Runs the flow for a caller who waits, or whose agent has left. A flow that cannot run is skipped.
    /// - Returns: whether a flow has run to its end.
    @discardableResult
    func runPhase(of id: String, music: String?, in session: isolated CallSession) async throws -> Bool {
        let exchange = session.exchange
        let phases = exchange.flows.phases
        let caller = FlowLine(session: session, line: line, agent: nil, music: music)
        var conversation: Conversation?
        for _ in 1...Self.flowAttempts where exchange.services.hasDatabase {
            do {
                let current = try await exchange.cluster.conversation(id)
                conversation = current
                return try await phases.run(on: current, line: caller)
            } catch {
                if Task.isCancelled { break }
                exchange.report("a call's flow was interrupted", error)
                try? await Task.sleep(for: .milliseconds(500))
            }
        }
        // The cluster reports no hang-up after the end.
        let hasLeft = !session.state.customer.isLive && conversation?.endedAt != nil
        if let conversation, hasLeft || !Task.isCancelled {
            let failure = hasLeft ? nil : "The database or the cluster was unavailable."
            Task { try? await phases.stop(on: conversation, failure: failure) }
        }
        try Task.checkCancellation()
        return false
    }

    /// Runs a flow in memory only, for an agent who waits. It cannot route the call, and ends at a step that would.
    func runSecureFlow(
        _ id: String, inputs: [String: String], agent: String, key: String, in session: isolated CallSession
    ) async throws {
        guard let conversation = session.conversation,
            var program = try await session.exchange.flows.program(id, for: conversation.division)
        else {
            return
        }
        let caller = FlowLine(session: session, line: line, agent: agent)
        program.numberLanguage = caller.numberLanguage
        var attributes: [String: String] { conversation.attributes.merging(session.stored.record.attributes) { $1 } }
        var context = try await session.exchange.flows.context(of: conversation)
        context = context.setting(
            "conversation", to: context["conversation"]?.setting("attributes", to: .init(texts: attributes)))
        var progress = program.start(context: context, inputs: .init(texts: inputs), now: session.now)
        for turn in 0... {
            var input: FlowInput?
            let voice = program.voice(in: progress.state)
            let exposure = progress.state.expectsSensitiveMessage ? try await caller.exposure() : nil
            for action in progress.actions {
                switch action {
                case .say where exposure != nil: break
                case .say(let text, let choices):
                    await line.say(program.spoken(text, choices: choices, in: voice, state: progress.state))
                case .show(let message): await line.say(message.spoken(in: voice))
                case .setAttributes(let changed):
                    session.stored.record.attributes.merge(changed) { $1 }
                    session.followLanguage(in: changed)
                case .warning(_, let text), .fail(_, let text): session.exchange.refreshPhone(of: agent, notice: text)
                case .startTimer(let seconds) where progress.state.status == .timer:
                    try await Task.sleep(for: .seconds(min(seconds, 60)))
                    input = .timeout
                case .request(.lookup(.bot)): input = .result(.failure("A secure flow cannot use a bot."))
                case .request(.lookup(let lookup)):
                    input = .result(await session.exchange.flows.perform(lookup, division: program.flow.division))
                case .request(.call(let request)):
                    guard request.fitsSecureFlow else { return }
                    input = .result(
                        try await caller.perform(request, attributes: attributes, voice: voice, key: "\(key)-\(turn)"))
                default: break
                }
            }
            session.wake()
            if let exposure {
                input = .exposed(exposure)
            } else if var listening = program.listening(in: progress.state) {
                listening.acceptsSpeech = false
                listening.needsSpeech = false
                session.dialogue.secureStage = "question"
                input = try await line.listen(listening)
            }
            guard let input else { return }
            try Task.checkCancellation()
            progress = program.step(progress.state, input, now: session.now)
        }
    }
}

extension CallRequest {
    fileprivate var fitsSecureFlow: Bool {
        switch self {
        case .payment, .recording: true
        case .forward, .voicemail, .optOut, .keepPlace: false
        }
    }
}
