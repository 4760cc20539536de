import AppCore
import CallControl
import Foundation
import JSONDocuments
import Synchronization
import TandemSDK
import PhoneSetup

/// Carries one call. Events and commands only change its state; one loop then makes Asterisk and the cluster agree with it.
actor CallSession {
    /// Timeouts are checked this often, and the conversation is read this often even without an event.
    private static let tick = Duration.seconds(1)
    private static let rereadInterval = Duration.seconds(10)
    private static let stepLimit = 8

    nonisolated let id: String
    nonisolated let exchange: Exchange
    nonisolated let changes = Changes()
    var stored: StoredCall {
        didSet {
            guard stored.state != oldValue.state, !isOver else { return }
            exchange.directory.withLock { $0.index(stored.state, replacing: oldValue.state) }
            wake()
        }
    }
    private(set) var conversation: Conversation?
    private(set) var routing: RoutingState?
    var line: CallerLine?
    var activity: (kind: CallLayout.Activity, task: Task<Void, Never>)?
    var transcription: Task<Void, Never>?
    var hasTranscriptionFailed = false
    /// The field that the caller is entering in a secure flow.
    var secureStage: String?
    /// The channels that the call no longer needs.
    var leaving: [String] = []
    var pickUpDeadlines: [String: Date] = [:]
    /// The command for the latest press of a desk phone's hold key.
    var holdKey: Task<Void, Never>?
    var isRingingBack = false
    /// Whether the dial plan listens to the customer's channel, and what it has reported.
    var isInDialPlan = false
    var heard: [String] = []
    var isOver = false
    private var saved: StoredCall?
    private var shown: [String: PhoneCall] = [:]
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
        for task in [loop, activity?.task, transcription] { task?.cancel() }
        await loop?.value
    }

    func reread() async throws {
        wakeUp.withLock { $0.rereads = false }
        guard let id = state.conversation else { return }
        (readAt, reads.started) = (nil, reads.started + 1)
        let number = reads.started
        let (conversation, routing) = try await exchange.read(id)
        guard state.conversation == id, number > reads.applied else { return }
        reads.applied = number
        self.conversation = conversation
        self.routing = routing
        readAt = .now
        stored.recordedUnder = [id, conversation.division]
    }

    func forgetConversation() {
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
    }

    /// Audio follows the last known state even while the cluster is unreachable.
    private func reconcile() async {
        do {
            try await advance()
        } catch let error as TandemError where error.status == 404 && readAt == nil {
            state.conversation = nil
            state.task = .farewell(CallStep.apology)
        } catch {
            readAt = nil
            exchange.report("a call could not be reported to the cluster", error)
        }
        guard !isOver, !Task.isCancelled, state.conversation == nil || routing != nil else { return }
        do {
            settleSeats()
            try await connectParties()
            noteCampaignProgress()
            try await applyMedia()
        } catch {
            exchange.report("a call could not be changed in Asterisk", error)
        }
        stored.record.update(state, layout, conversation?.attributes ?? [:], now: now)
        meterCall()
        save()
        show()
        await reportDirectUsers()
    }

    private func advance() async throws {
        if wakeUp.withLock({ $0.rereads }) || readAt.map({ .now - $0 > Self.rereadInterval }) ?? true {
            try await reread()
        }
        try await abandonIfOverdue()
        for _ in 0..<Self.stepLimit {
            meterCall()
            settleSeats()
            await stopActivity(unless: layout.activity)
            if activity == nil { try await createConversation() }
            if activity == nil { try await submitMessage() }
            let hasVoicemail = activity == nil && stored.voicemail != nil
            if hasVoicemail { _ = try await submitVoicemail() }
            if hasVoicemail || routing == nil { try await reread() }
            guard let step = CallStep(state, routing) else { return }
            let before = (state, routing)
            try await perform(step)
            guard !isOver else { return }
            try await reread()
            // The cluster has not caught up yet, and its event follows.
            if before == (state, routing) { return }
        }
    }

    /// Hangs up every party, and forgets the call.
    func close(cause: Int) async throws {
        let failure =
            [.inbound, .campaign].contains(state.direction) ? nil : state.customer.failure ?? state.guest?.failure
        let callers =
            state.direction == .direct ? [state.customer.user] : [routing?.owner] + state.parties.values.map(\.user)
        if let failure, let user = callers.compactMap(\.self).first, state.guest?.wasUp != true,
            !state.customer.wasUp || state.direction == .direct
        {
            exchange.refreshPhone(of: user, notice: stored.campaign?.progress.refusal ?? failure.text)
        }
        let caller = state.customer.channel.flatMap { Browsers.isBrowser($0) ? nil : $0 }
        if let caller {
            try await exchange.ari.hangUp(caller, cause: cause)
            exchange.vacate(caller)
        }
        for seat in state.parties.keys { state.parties[seat]?.enter(.gone, now: now) }
        await stopActivity(unless: nil)
        try await submitMessage()
        // A second hang-up could replace the cause before Asterisk has sent it.
        leaving += state.parties.values.compactMap(\.channel).filter { $0 != caller }
        try await applyMedia()
        await reportDirectUsers()
        try await finishCampaignCall()
        stored.record.finish(state, conversation?.attributes ?? [:], now: now)
        log()
        meterCall()
        stored.meter.detail.endedAt = now
        do { try CallDetails.submit(stored.meter.detail, to: exchange.folder) } catch {
            exchange.report("a call's detail cannot be written", error)
        }
        exchange.request(.recordings)
        isOver = true
        exchange.folder.remove(.calls, id + ".json")
        exchange.directory.withLock { all in
            all.index(nil, replacing: state)
            all.calls[id] = nil
        }
        show()
    }

    private func meterCall() {
        stored.meter.update(state, layout, division: conversation?.division ?? stored.campaign?.division, now: now)
    }

    /// Tells the users whose view of the call has changed.
    private func show() {
        var views: [String: PhoneCall] = [:]
        for user in state.parties.values.compactMap(\.user) { views[user] = view(for: user) }
        for user in Set(views.keys).union(shown.keys) where views[user] != shown[user] {
            exchange.refreshPhone(of: user)
        }
        shown = views
    }

    /// Stores the record in the background, so that no call waits for PostgreSQL.
    private func log() {
        guard stored.recordedUnder.count == 2 else { return }
        logging = Task { [earlier = logging, stored, exchange] in
            await earlier?.value
            do {
                try await CallLog(services: exchange.services).save(
                    stored.record, of: stored.recordedUnder[0], in: stored.recordedUnder[1])
            } catch {
                if Problem(error).status != 409 { exchange.report("a call's record was not stored", error) }
            }
        }
    }

    /// Lets the cluster keep other calls away from users who are on a call that it did not route.
    private func reportDirectUsers() async {
        let parties = ([.customer, .guest] + state.members + state.candidates).compactMap { state.parties[$0] }.filter {
            $0.isLive && $0.phase != .new
        }
        let users = Set(parties.filter { $0.channel != nil }.compactMap(\.user))
        for user in users.symmetricDifference(stored.directUsers) {
            do {
                let _: Empty = try await exchange.cluster.put(
                    ["agents", user, "direct-call"], ["active": users.contains(user)])
            } catch {
                // Not every user is an agent.
                guard (error as? TandemError)?.status == 404 else { continue }
            }
            stored.directUsers.formSymmetricDifference([user])
        }
    }
}
