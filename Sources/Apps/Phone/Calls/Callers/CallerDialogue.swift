import AppCore
import Asterisk
import CallControl
import FlowEngine
import Foundation
import Payments
import PhoneSetup
import TandemSDK

/// Runs the activity of a customer who is not in a bridge, one at a time.
final class CallerDialogue {
    private(set) var line: CallerLine?
    /// The field that the caller is entering in a secure flow.
    var secureStage: String?
    private var activity: (kind: CallLayout.Activity, task: Task<Void, Never>)?

    var isIdle: Bool { activity == nil }

    func cancel() { activity?.task.cancel() }

    /// Makes the next activity use the call's new speech settings.
    func forgetLine() { line = nil }

    func start(_ kind: CallLayout.Activity?, on channel: String, in session: isolated CallSession) {
        guard let kind, activity == nil else { return }
        let line =
            self.line.flatMap { $0.channel == channel ? $0 : nil }
            ?? CallerLine(channel: channel, of: session.id, speech: session.stored.speech, in: session.exchange)
        self.line = line
        activity = (kind, Task { await run(kind, on: line, in: session) })
    }

    func stop(unless wanted: CallLayout.Activity?, in session: isolated CallSession) async {
        guard let running = activity, running.kind != wanted || line?.channel != session.state.customer.channel else {
            return
        }
        // The work goes on outside the loop's task, which a suspension cancels.
        await Task {
            // A task runs on the actor only if it captures the session.
            session.assertIsolated()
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
        switch (running.kind, session.state.conversation) {
        // A script that has started the flow now shows its result.
        case (.task(.secureFlow), let id?), (.task(.secureStop), let id?):
            session.exchange.services.hub.publish(ConversationSignal.guidance.on(id))
        default: break
        }
    }

    private func run(_ kind: CallLayout.Activity, on line: CallerLine, in session: isolated CallSession) async {
        do {
            switch kind {
            case .hold: await line.play(music: session.exchange.music(of: session.routing?.queue))
            case .ringing: await line.play(music: AsteriskFolder.ringing)
            case .apology: try await ReturnedCaller(line: line).apologize(in: session)
            case .flow: try await CallerFlows(line: line).run(in: session)
            case .queue(let queue): try await CallerQueue(line: line).wait(in: queue, in: session)
            case .task(let task):
                let next = try await carryOut(task, on: line, in: session)
                try Task.checkCancellation()
                session.state.task = next
            }
        } catch {
            guard !Task.isCancelled else { return }
            session.exchange.report("a caller could not be served", error)
            guard case .task = kind else {
                return await line.play(music: session.exchange.music(of: session.routing?.queue))
            }
            if case .task(.secureFlow) = kind {
                session.state.task = .secureStop
            } else {
                session.state.task = session.state.conversation == nil ? .farewell(saying: SpokenText.apology) : nil
            }
        }
        session.wake(rereading: true)
    }

    /// Returns the task that follows.
    private func carryOut(
        _ task: CallState.CallerTask, on line: CallerLine, in session: isolated CallSession
    ) async throws -> CallState.CallerTask? {
        switch task {
        case .reception: return try await CallerReception(line: line).receive(in: session)
        case .screening: return try await CampaignDialogue(line: line).screen(in: session)
        case .announcement: return try await CampaignDialogue(line: line).announce(in: session)
        case .secureFlow(let flow, let inputs, let agent, let key):
            try await CallerFlows(line: line).runSecureFlow(flow, inputs: inputs, agent: agent, key: key, in: session)
        case .voicemail(let queue):
            return .farewell(
                saying: try await CallerVoicemail(line: line).takeVoicemail(for: queue, in: session)
                    ? SpokenText.callbackPromise : SpokenText.apology)
        case .mailbox(let user):
            try await CallerVoicemail(line: line).takeMessage(for: user, in: session)
            return .farewell(saying: SpokenText.messageTaken)
        case .secureStop:
            await line.say(SpokenText.secureEntryStopped)
            try await line.discardKeys()
            if let conversation = session.state.conversation,
                let result = try? await PaymentSession.latestAttributes(of: conversation, session.exchange.services)
            {
                session.stored.record.attributes.merge(result) { $1 }
            }
        case .afterAgent:
            if let conversation = session.stored.recordedUnder.conversation {
                try await CallerFlows(line: line).runPhase(of: conversation, music: nil, in: session)
            }
            return .farewell(nil)
        case .notice:
            let isTold = try await line.announce(SpokenText.recordingNotice)
            session.state.hasHeardNotice = isTold
            if !isTold { session.state.recording = .off }
        case .farewell(let text):
            if let text {
                let own = SpokenMessage(text, in: session.stored.speech.promised)
                await line.say(SpokenText.builtIn(text).map { SpokenMessage($0) } ?? own)
            }
            try await line.finishSpeaking()
            // The caller is disconnected even while the cluster is unreachable.
            session.leaving.append(line.channel)
            session.state.parties[.customer]?.enter(.gone, now: session.now)
        }
        try await line.finishSpeaking()
        return nil
    }
}
