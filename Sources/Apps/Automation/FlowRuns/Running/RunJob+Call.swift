import AppCore
import FlowEngine
import Flows
import Localization
import SaidValues
import TandemSDK
import TextAnalysis

/// A call's run is advanced by the instance that carries the call. Its job only records its end.
extension RunJob {
    /// Runs the flow from its stored state until it is over, and returns its job.
    static func drive(
        _ id: String, on line: any CallLine, _ conversation: Conversation, _ store: RunStore, _ library: FlowLibrary,
        _ lookups: FlowLookups
    ) async throws -> RunJob? {
        guard let (run, stored) = try await store.load(id), let progress = stored else { return nil }
        let effects = RunEffects(store.services, conversation: conversation, lease: run.lease, phase: run.phase)
        var program = try await library.program(for: progress.flow)
        program.numberLanguage = line.numberLanguage
        var job = RunJob(
            store: store, program: program, lookups: lookups, run: run,
            progress: progress, effects: effects, line: line)
        if progress.openPrompt != nil,
            let question = progress.spokenMessage ?? progress.spoken.map({ SpokenMessage($0) })
        {
            try await line.say(question)
        }
        let renewal = Task {
            var effects = effects
            let loop = store.services.scheduler.loop("flow lease", every: .seconds(leaseMargin / 4), waitsFirst: true)
            while run.phase == nil, await loop.next() { try? await effects.renew(seconds: leaseMargin) }
        }
        defer { renewal.cancel() }
        _ = try await job.work()
        return job
    }

    /// The language of the next message. The flow's state is ahead of its pending effects.
    var voice: LanguageTag? {
        let changesLater = progress.pending.contains {
            if case .attributes(let changed) = $0 { changed[LanguageTag.attribute] != nil } else { false }
        }
        return program.voice(in: progress.flow, earlier: changesLater ? effects.conversation.attributes : nil)
    }

    /// Waits for the caller's answer, or for the end of a pause.
    mutating func converse(on line: any CallLine) async throws {
        guard let listening = program.listening(in: progress.flow) else {
            let seconds = max(0, progress.deadline?.timeIntervalSince(services.now) ?? 0)
            try await line.pause(seconds: seconds)
            _ = try await observeWait()
            guard isActive else { return }
            return progress.step(.timeout, of: program, now: services.now)
        }
        let input = try await line.listen(listening)
        if case .message(let text) = input, !text.isEmpty {
            let isSensitive = progress.flow.expectsSensitiveMessage
            let shown = isSensitive ? Masking.placeholder : SpokenMasking.masked(text, formats: progress.formats ?? [])
            let message = effects.fenced(NewMessage(shown, from: "customer"))
            progress.consumed = try await effects.cluster.postMessage(message, in: effects.conversation.id).number
            progress.redact(try await store.redactedMessages(of: run))
            progress.hear(shown, as: progress.consumed)
        }
        _ = try await observeWait()
        guard isActive else { return }
        progress.step(input, of: program, now: services.now)
    }
}
