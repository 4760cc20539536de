import AppCore
import Bots
import FlowEngine
import Flows
import Foundation
import JSONDocuments
import Languages
import Localization
import TandemSDK

/// Advances one run until it has to wait. The run's job stays pending until its end, and is also its timer.
///
/// A step is committed before its effects are performed. After a crash the effects are repeated under the same keys.
struct RunJob {
    static let name = "flow-runs.advance"
    /// The lease outlasts the job's next run by this much, which covers a restart of the applications.
    static let leaseMargin: TimeInterval = 120
    /// A question stays open for this long after a database outage, so that a delayed answer still counts.
    private static let outageGrace: TimeInterval = 20
    static let longestSleep: TimeInterval = 600
    /// No effect starts later than this in a job's run, so that the slowest data action fits its time limit.
    private static let workLimit = Duration.seconds(5)
    private static let slots = 128

    let store: RunStore
    let program: FlowProgram
    let lookups: FlowLookups
    var run: RunStore.Run
    var progress: RunProgress
    var effects: RunEffects
    var line: (any CallLine)?
    /// Nil on a call.
    var pause: TurnPause?
    /// Set when the run must wait for more of the customer's turn.
    var heldUntil: Date?

    var services: Services { store.services }
    private var deadline: Date? { progress.deadline.map { max($0, services.lastOutage + Self.outageGrace) } }
    var isActive: Bool { effects.isActive && !progress.isOver }
    /// The idempotency key of the next effect.
    var effectKey: String { "\(run.id)-\(progress.sequence)" }
    var scoped: TandemClient { RunEffects.client(services, division: program.flow.division) }

    static func kind(_ services: Services, library: FlowLibrary) -> JobKind {
        let store = RunStore(services: services)
        let lookups = FlowLookups(services)
        let pause = TurnPause(services)
        return JobKind(name, .atLeastOnce(attempts: 100), ownSlots: slots, isInteractive: true) { job in
            do {
                return try await advance(job.key, store, library, lookups, pause)
            } catch is RunStore.Overtaken {
                return .again(at: services.now)
            }
        }
    }

    private static func advance(
        _ id: String, _ store: RunStore, _ library: FlowLibrary, _ lookups: FlowLookups, _ pause: TurnPause
    ) async throws -> JobKind.Outcome {
        guard var (run, progress) = try await store.load(id) else { return .done }
        let cluster = RunEffects.client(store.services, division: nil)
        guard let name = run.conversation, let conversation = try await cluster.conversationIfPresent(name) else {
            try await store.finish(run, progress, as: progress?.ending(lease: nil) ?? .abandoned, queue: nil)
            return .done
        }
        var effects = RunEffects(store.services, conversation: conversation, lease: run.lease, phase: run.phase)
        if run.phase != nil {
            guard let progress else {
                try await store.finish(run, nil, as: .expired, queue: nil)
                return .done
            }
            var job = RunJob(
                store: store, program: try await library.program(for: progress.flow), lookups: lookups, run: run,
                progress: progress, effects: effects, pause: pause)
            return try await job.advancePhase().map { .again(at: $0) } ?? .done
        }
        if effects.leaseState == "active", let stored = progress {
            if stored.isOnCall == true { return .again(at: store.services.now + longestSleep) }
            var job = RunJob(
                store: store, program: try await library.program(for: stored.flow), lookups: lookups, run: run,
                progress: stored, effects: effects, pause: pause)
            if let next = try await job.work() { return .again(at: next) }
            run = job.run
            progress = job.progress
            effects = job.effects
        } else if effects.leaseState == "active" {
            try await effects.fallBack()
        }
        let isSecretOpen = progress?.flow.expectsSensitiveMessage == true
        if effects.leaseState == "expired" || isSecretOpen, progress?.isOnCall != true {
            try await LateAnswers(services: store.services).expect(for: run)
        }
        let isQueued = effects.leaseState == "transferred" || effects.leaseState == "expired"
        try await store.finish(
            run, progress, as: progress?.ending(lease: effects.leaseState) ?? .expired,
            queue: isQueued ? effects.conversation.queue : nil)
        return .done
    }

    /// Returns the time of the job's next run, or nil if the run is over.
    mutating func work() async throws -> Date? {
        // A late event of the thread's previous run can wake this one.
        let count = effects.conversation.messageCount ?? 0
        if let opening = progress.opening, count < opening.number, services.now < opening.deadline {
            return opening.deadline
        }
        let began = ContinuousClock.now
        try await adoptLanguage()
        while isActive {
            do {
                if let next = try await observeWait() { return try await sleep(until: next) }
                guard isActive else { break }
                if line == nil, .now - began > Self.workLimit { return try await sleep(until: services.now) }
                if let inputs = progress.opening?.inputs {
                    try await readOpening(inputs)
                } else if progress.isAboutToAskForSecret, let reason = try await line?.exposure() {
                    progress.withdrawQuestion(because: reason, of: program, now: services.now)
                    try await save()
                } else if let effect = progress.pending.first {
                    try await perform(effect)
                } else if let line {
                    try await converse(on: line)
                    try await save()
                } else if try await takeAnswer() {
                    try await save()
                } else if let heldUntil {
                    return try await sleep(until: heldUntil)
                } else if let deadline, services.now < deadline {
                    progress.isConcealing = progress.flow.expectsSensitiveMessage
                    return try await sleep(until: min(deadline, services.now + Self.longestSleep))
                } else {
                    try await timeOut()
                }
                if let heldUntil { return try await sleep(until: heldUntil) }
            } catch TandemError.refused(let problem) where problem.status != 401 && problem.status != 429 {
                try await effects.refresh()
                if isActive { try await handle(problem) }
            }
        }
        return nil
    }

    private mutating func timeOut() async throws {
        let hadOutage = progress.waitingSince ?? .distantPast < services.availableSince
        if hadOutage || progress.flow.expectsSensitiveMessage {
            try await LateAnswers(services: services).expect(for: run)
        }
        if progress.flow.expectsSensitiveMessage { progress.hasMissedSecret = true }
        progress.step(.timeout, of: program, now: services.now)
        try await save()
    }

    private mutating func perform(_ effect: RunEffect) async throws {
        let key = effectKey
        switch effect {
        case .say(let text, let choices):
            try await announce(program.spoken(text, choices: choices, in: voice, state: progress.flow))
            progress.prompt = try await effects.say(text, choices: choices, key: key)
            progress.completeEffect()
        case .show(let message):
            try await announce(message.spoken(in: voice))
            progress.prompt = try await effects.say(
                message.text, choices: message.choices, cards: try message.apiCards, key: key)
            progress.completeEffect()
        case .timer(let seconds):
            progress.wait(until: services.now + TimeInterval(seconds), now: services.now)
            progress.completeEffect()
            if run.phase == .afterAgent, let (name, scale) = program.survey(in: progress.flow) {
                progress.choose { [now = services.now] in $0.didAsk(name, scale: scale, now: now) }
                try await save()
            }
        case .attributes(let changed):
            try await effects.set(changed)
            let isPassed = changed[Authentication.attribute] == Authentication.verified.rawValue
            if isPassed, let customer = progress.flow.provedCustomer {
                try await effects.prove(customer)
            }
            await line?.followLanguage(in: changed)
            progress.completeEffect()
        case .hours(let line): try await look(.hours(serviceLine: line))
        case .table(let id, let version, let inputs):
            try await look(.table(id: id, version: version, inputs: inputs.value))
        case .dataAction(let id, let inputs): try await look(.dataAction(id: id, inputs: inputs.value))
        case .queue(let query): try await look(.queue(query))
        case .knowledge(let request): try await look(.knowledge(request))
        case .bot(let request): try await askBot(request)
        case .identify(let body): try await identify(body, key: key)
        case .callback(let body):
            let request = try await resolved(body)
            try await effects.callBack(request, by: scoped, key: key)
            try await resume(with: FlowResult())
        case .createTask(let body):
            let request = try await resolved(body)
            try await resume(with: effects.createTask(request, by: scoped, key: key))
        case .voicemail(let body):
            let request = try await resolved(body)
            try await perform(.call(request: CallRequest(voicemail: request)))
        case .call(let request):
            let result = try await result(of: request, key: key)
            try await resume(with: result)
        case .consent(let request):
            let result = try await result(of: request, key: key)
            try await resume(with: result)
        case .changeRouting(let body): try await changeRouting(body)
        case .disconnect:
            try await effects.abandon()
            try await resume(with: FlowResult())
        case .invitation(let choice):
            progress.choose { $0.invitation = choice }
            try await resume(with: FlowResult())
        case .transfer(let body): try await transfer(body)
        case .end: try await effects.end()
        case .fallBack:
            try await line?.finishSpeaking()
            try await effects.fallBack()
        }
    }

    private mutating func identify(_ body: EmbeddedJSON, key: String) async throws {
        let client = scoped
        let earlier = effects.conversation.customerId
        let result = try await effects.identify(body.value, by: client, key: key)
        let linked = effects.conversation.customerId
        if result.exit == "next", linked == earlier, let found = result.value["id"]?.text, found != linked {
            progress.path.note("The conversation stays linked to the customer that it already had.")
        }
        try await resume(with: result)
    }

    private mutating func transfer(_ body: EmbeddedJSON) async throws {
        let named = try await resolved(body)
        let request = try await preferringLanguage(named)
        try await recordFlows(ofTransferTo: request["queue"]?.text)
        try await line?.finishSpeaking()
        let client = scoped
        try await effects.transfer(request, by: client)
    }

    private mutating func changeRouting(_ body: EmbeddedJSON) async throws {
        let change = try await resolved(body)
        try await scoped.changeConversation(effects.conversation.id, document: change)
        try await effects.refresh()
        try await resume(with: FlowResult())
    }

    /// Prepares for a message, and says it on a call.
    private mutating func announce(_ spoken: SpokenMessage) async throws {
        // Channels must know how to treat the answer before the customer can see the question.
        if progress.isConcealing != progress.flow.expectsSensitiveMessage {
            progress.isConcealing.toggle()
            try await save()
        }
        guard let line else { return }
        progress.spokenMessage = spoken
        // The flow can have the language from the customer's record, and the queue then continues in it.
        if let voice, voice == progress.flow.conversationLanguage, effects.conversation.language == nil {
            await line.followLanguage(in: [LanguageTag.attribute: voice.text])
        }
        try await line.say(spoken)
    }

    private mutating func result(of request: CallRequest, key: String) async throws -> FlowResult {
        if case .recording(let change) = request {
            let result = try await line?.perform(
                request, attributes: effects.conversation.attributes, voice: voice, key: key)
            if change.recording == .refused { try await effects.set(RecordingRefusal.attributes) }
            return result ?? FlowResult()
        }
        if let line {
            return try await line.perform(request, attributes: effects.conversation.attributes, voice: voice, key: key)
        }
        guard case .keepPlace(let number, let text) = request else { return .failure("This step needs a phone call.") }
        return try await callBackInstead(number, confirmation: text)
    }

    /// They must be stored before the conversation enters the queue.
    private mutating func recordFlows(ofTransferTo queue: String?) async throws {
        let flows = program.queueFlows(in: progress.flow)
        guard flows != nil || progress.choices?.flows != nil else { return }
        progress.choose {
            $0.queue = queue
            $0.flows = flows
        }
        try await save()
    }

    private mutating func look(_ lookup: FlowLookup) async throws {
        let result = try await result(of: lookup)
        try await resume(with: result)
    }

    mutating func result(of lookup: FlowLookup) async throws -> FlowResult {
        guard !progress.isAttempted else {
            return .failure("The data action was interrupted and its outcome is unknown. It was not repeated.")
        }
        if try await !lookups.isRepeatable(lookup, division: program.flow.division) {
            progress.isAttempted = true
            try await save()
        }
        let caller = BotCaller(effects.conversation, lease: run.lease, turn: progress.sequence)
        let result = await lookups.perform(lookup, division: program.flow.division, cluster: scoped, caller: caller)
        // A shutdown is no failure of the lookup.
        if result.exit == "failure" || result.bot != nil { try Task.checkCancellation() }
        return result
    }

    mutating func resume(with result: FlowResult) async throws {
        progress.completeEffect()
        progress.step(.result(result), of: program, now: services.now)
        try await save()
    }

    private mutating func handle(_ refusal: APIProblem) async throws {
        if try await dropRouting(refusedBy: refusal) { return }
        let reason = refusal.reasonWithoutValues
        switch progress.pending.first {
        case .identify, .callback, .createTask, .transfer, .changeRouting, .call(.keepPlace):
            try await resume(with: .failure(reason))
        // The lease's expiry moves the conversation instead.
        case .fallBack: throw TandemError.refused(refusal)
        case _ where run.phase != nil && refusal.status == 409: progress.stop("The conversation is ending or moving.")
        default:
            progress.fail(reason)
            try await save()
        }
    }

    private mutating func sleep(until time: Date) async throws -> Date {
        let expiry = time + Self.leaseMargin
        let seconds = time.timeIntervalSince(services.now) + Self.leaseMargin
        let present = effects.conversation.lease?.expiresAt ?? .distantPast
        if run.phase == nil, abs(present.timeIntervalSince(expiry)) > Self.leaseMargin / 4 {
            try await effects.renew(seconds: seconds)
        }
        try await save()
        return time
    }

    mutating func save(replacingPath: Bool = false) async throws {
        try await store.save(progress, of: run, replacingPath: replacingPath)
        run.revision += 1
        progress.path.changed = []
    }
}
