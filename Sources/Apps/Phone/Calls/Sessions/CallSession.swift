import AppCore
import Asterisk
import CallControl
import Flows
import Foundation
import Localization
import PhoneSetup
import Synchronization
import TandemSDK

/// Carries one call. Events and commands only change its state; one loop then makes Asterisk and the cluster agree
/// with it.
///
/// Each job has a type of its own. Their methods take the session as an `isolated` parameter, so they run on this
/// actor, and a call from one to another does not suspend.
actor CallSession {
    /// Timeouts are checked this often, and the conversation is read this often even without an event.
    private static let tick = Duration.seconds(1)
    private static let rereadInterval = Duration.seconds(10)
    private static let stepLimit = 8

    nonisolated let id: String
    nonisolated let exchange: Exchange
    nonisolated let changes = Changes()
    let parties = CallParties()
    let dialogue = CallerDialogue()
    let transcriber = CallTranscriber()
    let referral = CallReferral()
    let detector = MachineDetector()
    let recovery = CallRecovery()
    let rescue = CallRescue()
    private let views = CallViews()
    var stored: StoredCall {
        didSet {
            if stored.speech != oldValue.speech { dialogue.line?.speech = stored.speech }
            guard stored.state != oldValue.state, !isOver else { return }
            exchange.directory.withLock { $0.index(stored.state, replacing: oldValue.state) }
            wake()
        }
    }
    private(set) var conversation: Conversation?
    private(set) var routing: RoutingState?
    /// The channels that the call no longer needs.
    var leaving: [String] = []
    private(set) var isOver = false
    private var saved: StoredCall?
    private var loop: Task<Void, Never>?
    private var logging: Task<Void, Never>?
    private var readAt: ContinuousClock.Instant?
    /// Reads can overlap, and an older one must not replace a newer one.
    private var reads = (started: 0, applied: 0)
    private nonisolated let wakeUp = Mutex<(isDue: Bool, rereads: Bool)>((true, true))

    init(_ stored: StoredCall, in exchange: Exchange) {
        id = stored.state.id
        self.stored = stored
        self.exchange = exchange
    }

    var state: CallState {
        get { stored.state }
        set { stored.state = newValue }
    }
    var layout: CallLayout { CallLayout(state, routing) }
    var now: Date { exchange.services.now }
    var queueSettings: VoiceQueue? { routing.flatMap { exchange.plans.latest.queues[$0.queue] } }
    var queueFlows: QueueFlows? { routing.flatMap { exchange.plans.latest.flows[$0.queue] } }

    /// The provider that transcribes the call while it is with an agent.
    var transcriptionProvider: String? {
        state.recording == .on || state.hasHeardNotice == true ? wantedTranscriber : nil
    }

    /// The same, whether or not the customer has been told.
    var wantedTranscriber: String? {
        guard [.on, .off].contains(state.recording), state.transcribes != false else { return nil }
        return queueSettings?.transcriptionProvider ?? (state.transcribes == true ? stored.speech.provider : nil)
    }

    nonisolated func wake(rereading: Bool = false) {
        wakeUp.withLock { $0 = (true, $0.rereads || rereading) }
        changes.notify()
    }

    func start() {
        guard !isOver else { return }
        loop = Task {
            while !isOver,
                (try? await changes.wait(upTo: Self.tick, until: { wakeUp.withLock { $0.isDue } })) != nil
            {
                wakeUp.withLock { $0.isDue = false }
                await reconcile()
            }
        }
    }

    /// Stops working on the call, and leaves it as it is in Asterisk.
    func suspend() async {
        save()
        isOver = true
        loop?.cancel()
        dialogue.cancel()
        transcriber.cancel()
        await loop?.value
    }

    func reread() async throws {
        wakeUp.withLock { $0.rereads = false }
        guard let id = state.conversation else { return }
        readAt = nil
        reads.started += 1
        let number = reads.started
        let (conversation, routing) = try await exchange.read(id)
        guard state.conversation == id, number > reads.applied else { return }
        reads.applied = number
        // The flow can have chosen a language since this read began.
        if conversation.attributes[LanguageTag.attribute] != self.conversation?.attributes[LanguageTag.attribute] {
            followLanguage(in: conversation.attributes)
        }
        self.conversation = conversation
        self.routing = routing
        let hasFlow = stored.namesQueueFlows == true || queueFlows?.afterAgentFlow != nil
        self.routing?.hasAfterAgentFlow = hasFlow
        readAt = .now
        stored.recordedUnder = .init(conversation: id, division: conversation.division)
    }

    private func forgetConversation() {
        conversation = nil
        routing = nil
    }

    /// Writes the call's file. It precedes every command whose repetition would do harm.
    func save() {
        guard stored != saved, !isOver else { return }
        do {
            try exchange.folder.save(stored, to: .calls, id + ".json")
            if stored.record != saved?.record || stored.recordedUnder != saved?.recordedUnder { log() }
            saved = stored
        } catch {
            exchange.report("a call's file cannot be written", error)
        }
        share()
    }

    /// Saves the call, and waits until the other machines have it too, which may have to continue it.
    func checkpoint() async {
        save()
        await exchange.machines.flush()
    }

    /// Updates the other machines' copy.
    func share() {
        guard !isOver else { return }
        exchange.machines.update { $0.set(CallCopy(stored: stored, views: views.shown), as: id) }
    }

    /// Audio follows the last known state even while the cluster is unreachable.
    private func reconcile() async {
        do {
            try await advance()
        } catch let error as TandemError where error.status == 404 && readAt == nil {
            state.conversation = nil
            state.task = .farewell(saying: SpokenText.apology)
        } catch {
            readAt = nil
            exchange.report("a call could not be reported to the cluster", error)
        }
        guard !isOver, !Task.isCancelled, state.conversation == nil || routing != nil else { return }
        do {
            CallGuests.settleSeats(in: self)
            try await parties.connectAll(in: self)
            CampaignTracker.noteProgress(in: self)
            await referral.report(in: self)
            CallRecorder.announceTranscript(in: self)
            try await CallMedia.apply(in: self)
        } catch {
            exchange.report("a call could not be changed in Asterisk", error)
        }
        stored.record.update(state, layout, conversation?.attributes ?? [:], now: now)
        meterCall()
        CallRescue.noteDialogs(in: self)
        save()
        views.publish(in: self)
        await ClusterReports.reportDirectUsers(in: self)
    }

    private func advance() async throws {
        // A machine that was frozen or cut off must not act on a call that another one has taken over.
        let isOwner = try await exchange.ownership.isConfirmed()
        guard !isOver else { return }
        guard isOwner || (state.conversation == nil && stored.campaign == nil) else {
            throw Problem.unavailable("The cluster has not confirmed that this machine still owns the call.")
        }
        await CallRecovery.rescue(in: self)
        if wakeUp.withLock({ $0.rereads }) || readAt.map({ .now - $0 > Self.rereadInterval }) ?? true {
            try await reread()
        }
        try await CampaignTracker.abandonIfOverdue(in: self)
        // After a reboot, the routes for a call-back are unknown until PostgreSQL is back.
        if state.interruption?.stage == .lost { _ = try await exchange.plans.current() }
        await ReturnedCaller.correctOffers(in: self)
        for _ in 0..<Self.stepLimit {
            recovery.settle(in: self)
            meterCall()
            CallGuests.settleSeats(in: self)
            await dialogue.stop(unless: layout.activity, in: self)
            if dialogue.isIdle { try await ClusterReports.sendPendingRequest(in: self) }
            if dialogue.isIdle { try await CallerVoicemail.submitMessage(in: self) }
            let hasVoicemail = dialogue.isIdle && stored.voicemail != nil
            if hasVoicemail { _ = try await CallerVoicemail.submitVoicemail(in: self) }
            if hasVoicemail || routing == nil { try await reread() }
            guard let step = CallStep(state, routing) else { return }
            let before = (state, routing)
            try await CallSteps.perform(step, in: self)
            guard !isOver else { return }
            try await reread()
            // The cluster has not caught up yet, and its event follows.
            if before == (state, routing) { return }
        }
    }

    /// Hangs up every party, and forgets the call.
    func close(cause: Int) async throws {
        CallRecovery.finish(in: self)
        let failure =
            [.inbound, .campaign].contains(state.direction)
            ? nil : state.customer.failureText ?? state.guest?.failureText
        let callers =
            state.direction == .direct ? [state.customer.user] : [routing?.owner] + state.parties.values.map(\.user)
        if let failure, let user = callers.compactMap(\.self).first, state.guest?.wasUp != true,
            !state.customer.wasUp || state.direction == .direct
        {
            exchange.refreshPhone(of: user, notice: stored.campaign?.progress.refusal ?? failure)
        }
        let caller = state.customer.channel.flatMap { Browsers.isBrowser($0) ? nil : $0 }
        if let caller {
            let isFinal = exchange.proxies != nil && cause == Party.Failure.failed.cause
            try await exchange.ari.hangUp(caller, cause: isFinal ? ProxyRoute.finalCongestion : cause)
            exchange.vacate(caller)
        }
        for seat in state.parties.keys { state.parties[seat]?.enter(.gone, now: now) }
        await dialogue.stop(unless: nil, in: self)
        try await CallerVoicemail.submitMessage(in: self)
        // A second hang-up could replace the cause before Asterisk has sent it.
        leaving += state.parties.values.compactMap(\.channel).filter { $0 != caller }
        try await CallMedia.apply(in: self)
        await ClusterReports.reportDirectUsers(in: self)
        try await CampaignTracker.finish(in: self)
        stored.record.finish(state, conversation?.attributes ?? [:], now: now)
        log()
        meterCall()
        stored.meter.detail.endedAt = now
        try await CallQuality.finish(in: self)
        do { try CallDetails.submit(stored.meter.detail, to: exchange.folder) } catch {
            exchange.report("a call's detail cannot be written", error)
        }
        exchange.countWaitingFiles()
        exchange.request(.recordings)
        isOver = true
        exchange.folder.remove(.calls, id + ".json")
        exchange.forget(id, state: state)
        views.publish(in: self)
    }

    private func meterCall() {
        CallQuality.update(in: self)
        stored.meter.update(state, layout, division: conversation?.division ?? stored.campaign?.division, now: now)
    }

    /// Stores the record in the background, so that no call waits for PostgreSQL.
    private func log() {
        guard let conversation = stored.recordedUnder.conversation, let division = stored.recordedUnder.division else {
            return
        }
        logging = Task { [earlier = logging, stored, exchange] in
            await earlier?.value
            do {
                try await CallLog(services: exchange.services).save(stored.record, of: conversation, in: division)
            } catch {
                if Problem(error).status != 409 { exchange.report("a call's record was not stored", error) }
            }
        }
    }

    /// Takes the caller to one of the centre's queues or attendants, as if it had dialled that number.
    func route(to number: AssignedNumber) {
        remove(.guest)
        if stored.recordedUnder.conversation != nil {
            // The call gets another conversation, and so another record.
            stored.record.finish(state, conversation?.attributes ?? [:], now: now)
            save()
            stored.serial += 1
            stored.record = CallRecord(
                id: "\(id)-\(stored.serial)", direction: CallState.Direction.inbound.rawValue, startedAt: now)
        }
        forgetConversation()
        stored.recordedUnder = .init()
        let chosen = stored.speech.chosen
        stored.speech = number.speech
        stored.speech.chosen = chosen
        stored.flow = nil
        dialogue.forgetLine()
        state.ownNumber = number.number
        state.task = .reception
        state.holder = nil
        state.recorder = nil
        state.guestRole = .destination
        state.inviter = nil
    }

    /// The divisions whose outbound routes the call may use.
    var divisions: [String] { [conversation?.division ?? stored.speech.division].compactMap(\.self) }

    /// Takes a party out of the call. Its channel is hung up once no bridge has it.
    func remove(_ seat: Seat) {
        if let channel = state.parties.removeValue(forKey: seat)?.channel { leaving.append(channel) }
    }

    func detach(_ task: CallState.CallerTask?) {
        if task != nil { remove(.guest) }
        state.conversation = nil
        state.task = task
        state.guestRole = .destination
        state.inviter = nil
    }

    // The entry points of the parts whose state only this actor may use.

    var isInDialPlan: Bool { detector.isListening }

    func handle(_ event: ARIEvent, of channel: String) async { await parties.handle(event, of: channel, in: self) }
    func lose(browser channel: String) { parties.lose(browser: channel, in: self) }
    func view(for user: String) -> PhoneCall? { views.view(for: user, in: self) }

    func followLanguage(in attributes: [String: String]) { stored.speech.follow(attributes) }

    func show(secureStage stage: String?) {
        dialogue.secureStage = stage
        wake()
    }

    func transcribed(
        _ result: Result<SpeechRecognizer.Sentence, any Error>, isCustomer: Bool, in conversation: String,
        after count: Int
    ) async {
        await transcriber.store(result, isCustomer: isCustomer, of: conversation, after: count, in: self)
    }
}
