import AppCore
import Asterisk
import CallControl
import FlowEngine
import FlowRuns
import Foundation
import Payments
import TandemSDK
import PhoneSetup

/// Runs the activity of a customer who is not in a bridge.
extension CallSession {
    static let recordingNotice = "This call may be recorded."
    /// A flow is continued this often after a failure of the database or the cluster.
    private static let flowAttempts = 4

    func startActivity(_ kind: CallLayout.Activity?, on channel: String) {
        guard let kind, activity == nil else { return }
        let line =
            self.line.flatMap { $0.channel == channel ? $0 : nil }
            ?? CallerLine(channel: channel, of: id, speech: stored.speech, in: exchange)
        self.line = line
        activity = (kind, Task { await run(kind, on: line) })
    }

    func stopActivity(unless wanted: CallLayout.Activity?) async {
        guard let running = activity, running.kind != wanted || line?.channel != state.customer.channel else { return }
        // The work goes on outside the loop's task, which a suspension cancels.
        await Task {
            running.task.cancel()
            await running.task.value
            // A flow's last words are spoken after its end.
            if case .task(.farewell) = wanted, running.kind == .flow {} else { await line?.interrupt() }
            await line?.stopMusic()
            // Keys that are typed ahead count only from the greeting to the flow.
            if running.kind != .task(.reception) || wanted != .flow { await line?.clearKeys() }
        }.value
        activity = nil
        secureStage = nil
    }

    private func run(_ kind: CallLayout.Activity, on line: CallerLine) async {
        do {
            switch kind {
            case .hold: await line.play(music: exchange.music(of: routing?.queue))
            case .ringing: await line.play(music: AsteriskFolder.ringing)
            case .flow: try await runFlow(on: line)
            case .queue(let queue): try await wait(in: queue, on: line)
            case .task(let task):
                let next = try await run(task, on: line)
                try Task.checkCancellation()
                state.task = next
            }
        } catch {
            guard !Task.isCancelled else { return }
            exchange.report("a caller could not be served", error)
            guard case .task = kind else { return await line.play(music: exchange.music(of: routing?.queue)) }
            if case .task(.secureFlow) = kind {
                state.task = .secureStop
            } else {
                state.task = state.conversation == nil ? .farewell(CallStep.apology) : nil
            }
        }
        wake(rereading: true)
    }

    /// Returns the task that follows.
    private func run(_ task: CallState.CallerTask, on line: CallerLine) async throws -> CallState.CallerTask? {
        switch task {
        case .reception: return try await receive(on: line)
        case .screening: return try await screen(on: line)
        case .announcement: return try await announce(on: line)
        case .secureFlow(let flow, let inputs, let agent, let key):
            try await runSecureFlow(flow, inputs: inputs, agent: agent, key: key, on: line)
        case .voicemail(let queue):
            return .farewell(
                try await takeVoicemail(for: queue, on: line) ? CallStep.callbackPromise : CallStep.apology)
        case .mailbox(let user):
            try await takeMessage(for: user, on: line)
            return .farewell("Thank you. Goodbye.")
        case .secureStop:
            await line.say("The secure entry has stopped. Please do not press any more keys.")
            try await line.discardKeys()
            if let conversation = state.conversation,
                let result = try? await PaymentSession.latestAttributes(of: conversation, exchange.services)
            {
                stored.record.attributes.merge(result) { $1 }
            }
        case .notice: if try await !line.announce(Self.recordingNotice) { state.recording = .off }
        case .farewell(let text):
            if let text { await line.say(text) }
            try await line.finishSpeaking()
            // The caller is disconnected even while the cluster is unreachable.
            leaving.append(line.channel)
            state.parties[.customer]?.enter(.gone, now: now)
        }
        try await line.finishSpeaking()
        return nil
    }

    /// A flow that cannot run leaves the caller in its fallback queue.
    private func runFlow(on line: CallerLine) async throws {
        for attempt in 1...Self.flowAttempts {
            do {
                if attempt > 1 { try await reread() }
                guard let conversation, conversation.state == "selfService",
                    let program = try await exchange.flows.usableProgram(stored.flow, for: conversation.division)
                else { break }
                try await exchange.flows.run(
                    program, on: conversation, line: FlowLine(session: self, line: line, agent: nil))
                try await reread()
                break
            } catch {
                try Task.checkCancellation()
                exchange.report("a call's flow was interrupted", error)
                try await Task.sleep(for: .milliseconds(500))
            }
        }
        if let conversation { try await exchange.flows.fallBack(conversation) }
    }

    /// Runs a flow in memory only, for an agent who waits. It cannot route the call, and ends at a step that would.
    private func runSecureFlow(
        _ id: String, inputs: [String: String], agent: String, key: String, on line: CallerLine
    ) async throws {
        guard let conversation, let program = try await exchange.flows.program(id, for: conversation.division) else {
            return
        }
        let caller = FlowLine(session: self, line: line, agent: agent)
        var attributes: [String: String] { conversation.attributes.merging(stored.record.attributes) { $1 } }
        var context = try await exchange.flows.context(of: conversation)
        context = context.setting(
            "conversation", to: context["conversation"]?.setting("attributes", to: .init(texts: attributes)))
        var progress = program.start(context: context, inputs: .init(texts: inputs), now: now)
        for turn in 0... {
            var input: FlowInput?
            for action in progress.actions {
                switch action {
                case .say(let text, let choices):
                    await line.say(Listening.prompt(text, choices: choices, isFromBot: false))
                case .setAttributes(let changed): stored.record.attributes.merge(changed) { $1 }
                case .warning(_, let text), .fail(_, let text): exchange.refreshPhone(of: agent, notice: text)
                case .startTimer(let seconds) where progress.state.status == .timer:
                    try await Task.sleep(for: .seconds(min(seconds, 60)))
                    input = .timeout
                case .request(.lookup(.bot)): input = .result(.failure("A secure flow cannot use a bot."))
                case .request(.lookup(let lookup)):
                    input = .result(await exchange.flows.perform(lookup, division: program.flow.division))
                case .request(.call(let request)):
                    guard case .payment = request else { return }
                    input = .result(try await caller.perform(request, attributes: attributes, key: "\(key)-\(turn)"))
                default: break
                }
            }
            wake()
            if var listening = program.listening(in: progress.state) {
                listening.acceptsSpeech = false
                listening.needsSpeech = false
                secureStage = "question"
                input = try await line.listen(listening)
            }
            guard let input else { return }
            try Task.checkCancellation()
            progress = program.step(progress.state, input, now: now)
        }
    }

    /// Calls a number for a caller who has no agent. Returns why that failed, or nil once it has answered.
    func forward(to number: String, on line: CallerLine) async throws -> String? {
        if state.guest == nil {
            var destination = try await exchange.plans.current().destination(of: number, from: divisions)
            if case .routed(let own) = destination,
                let attendant = exchange.plans.latest.attendants[own.attendant ?? ""]
            {
                destination = try await exchange.plans.latest.destination(of: ask(attendant, on: line), from: divisions)
            }
            guard let guest = guest(for: destination, hasFallback: false) else {
                return "No user has the number, and no outbound route allows it."
            }
            try await line.finishSpeaking()
            state.parties[.guest] = guest
            state.guestRole = .destination
        }
        await line.play(music: AsteriskFolder.ringing)
        try await changes.wait(upTo: .seconds(600)) { state.guest.map { $0.isUp || !$0.isLive } ?? true }
        await line.stopMusic()
        guard state.guest?.isUp != true else { return nil }
        defer { remove(.guest) }
        return (state.guest?.failure ?? .failed).text
    }

    func show(secureStage stage: String?) {
        secureStage = stage
        wake()
    }
}

/// A call as flows and payments use it.
private struct FlowLine: CallLine, Keypad {
    private static let cardSeconds = 15

    let session: CallSession
    let line: CallerLine
    /// The agent who waits for the flow.
    let agent: String?

    func say(_ text: String) async { await line.say(text) }
    func finishSpeaking() async throws { try await line.finishSpeaking() }
    func listen(_ listening: Listening) async throws -> FlowInput { try await line.listen(listening) }
    func show(stage: String) async { await session.show(secureStage: stage) }

    func ask(_ question: CardEntry.Question) async throws -> String? {
        for text in question.texts { await line.say(text) }
        return try await line.keys(upTo: question.maximumKeys, seconds: Self.cardSeconds)?.replacing("*", with: ".")
    }

    func perform(_ request: CallRequest, attributes: [String: String], key: String) async throws -> FlowResult {
        switch request {
        case .forward(let number):
            return try await session.forward(to: number, on: line).map(FlowResult.failure) ?? FlowResult()
        case .optOut: return try await session.optOut() ? FlowResult() : .failure("The customer's number is withheld.")
        case .voicemail(let queue):
            return try await session.takeVoicemail(for: queue, on: line)
                ? FlowResult() : .failure("The caller gave no number, or the queue refused the callback.")
        case .payment(let application, let amount, let reference):
            guard let conversation = await session.conversation else { throw CancellationError() }
            try await line.prepareDigits()
            let payment = PaymentSession(
                session.exchange.services, conversation: conversation.id, division: conversation.division, agent: agent)
            let isVerified = attributes[Authentication.attribute] == Authentication.verified.rawValue
            let result = try await payment.take(
                application: application, amount: amount, reference: reference, isVerified: isVerified, key: key,
                on: self)
            // Digits that the caller is still typing must not reach the next question, which has a transcript.
            if result.exit == "next" { await line.clearKeys() } else { try await line.discardKeys() }
            await session.show(secureStage: nil)
            return result
        }
    }
}
