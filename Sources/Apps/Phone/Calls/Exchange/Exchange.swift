import AppCore
import Asterisk
import CallControl
import FlowRuns
import Flows
import Foundation
import Recordings
import Synchronization
import TandemSDK
import PhoneSetup

/// One Asterisk with its calls.
final class Exchange: Sendable {
    struct Directory {
        var calls: [String: CallSession] = [:]
        /// The ids of calls, by channel, conversation and user.
        var channels: [String: String] = [:]
        var conversations: [String: String] = [:]
        var users: [String: Set<String>] = [:]
        /// Each channel's use of its trunk.
        var trunks: [String: ResourceUse] = [:]
        /// The numbers of the customers who are on the line, by call.
        var numbers: [String: String] = [:]
        /// The numbers of the customers who are to be called back, by call.
        var awaited: [String: String] = [:]
        /// For each call, the caller's number with each outside number that it is forwarded to now.
        var forwards: [String: Set<[String?]>] = [:]
        var holders: [ResourceUse.Resource: Set<String>] = [:]
        /// The incoming channels that have no call yet, and have not hung up.
        var arriving: Set<String> = []
    }

    /// Further calls are refused, unless there are media ports for more.
    static let callLimit = 5_000

    let services: Services
    let folder: AsteriskFolder
    let ari: ARIClient
    let plans: DialPlans
    let speaker: Speaker
    let recordings: RecordingIntake
    let flows: FlowChannel
    let staffing: QueueStaffing
    let machines: Machines
    let ownership: Ownership
    /// Nil without `voice.proxy`.
    let proxies: Proxies?
    let browsers: Browsers
    let guards = CallGuards()
    let limits: CentreLimits
    let callBackPace = CallBack.Pace()
    let passwords: PasswordGuard
    let externalDirectory: (any ExternalDirectory)?
    /// Reports what phones have done. A user's own commands use that user's token.
    let cluster: TandemClient
    let directory = Mutex(Directory())
    /// It is locked after `directory`.
    let load: Mutex<Load>
    /// Asterisk's version while it is connected, and otherwise why it is not.
    let link = Mutex<(version: String?, problem: String?)>((nil, "Tandem has not connected yet."))
    /// Whether the first attempt to connect to Asterisk has ended. Until then, its calls and browsers are unknown.
    let hasStarted = Atomic(false)
    let startChanges = Changes()
    let taskLoops: [PeriodicTask: Loop]
    let offlineTrunks = Mutex<Set<String>>([])
    let registrations = Mutex(Registrations())
    let withdrawnLogins = Mutex(WithdrawnLogins())
    let dialogs = Mutex(SIPDialogs())
    let returnPaths = Mutex(ReturnPaths())
    let testCalls = TestCalls()
    let endedChannels = CallQuality.EndedChannels()
    /// The endpoints of the last finished reload. During a reload, Asterisk lists a new one but still refuses its peer.
    let loadedEndpoints = Mutex<Set<String>>([])
    private let source = Mutex<(any CallSource)?>(nil)
    /// They are honoured for as long as a browser's session is.
    private let principals = ExpiringCache<String, Principal?>(lifetime: 12 * 3_600, capacity: 50_000)
    /// The latest reason why each user's call has failed.
    let notices = ExpiringCache<String, PhoneNotice>(lifetime: 60, capacity: 50_000)

    init(_ services: Services, folder: AsteriskFolder) throws {
        self.services = services
        self.folder = folder
        taskLoops = PeriodicTask.loops(on: services.scheduler)
        load = Mutex(Load(folder.settings))
        ari = ARIClient(port: folder.settings.ariPort, password: try folder.prepare())
        passwords = PasswordGuard(folder, log: services.failures)
        limits = CentreLimits(services, folder: folder)
        plans = DialPlans(services)
        speaker = Speaker(services, folder: folder)
        flows = FlowChannel(services)
        staffing = QueueStaffing(services)
        recordings = RecordingIntake(services, folder: folder, ari: ari)
        machines = Machines(services, folder.settings)
        proxies = try Proxies(services, folder: folder, machines: machines)
        ownership = Ownership(machines, folder: folder, services: services)
        // The others must not take the calls of the previous process for ended.
        let calls = folder.names(in: .calls).compactMap { try? folder.load(StoredCall.self, from: .calls, $0).get() }
        machines.update { $0.restore(calls) }
        browsers = Browsers(
            relay: MediaRelay(port: folder.settings.rtpenginePort, ari: ari), machines: machines,
            limit: folder.settings.partyLimit)
        cluster = Self.client(services, divisions: ["*"])
        externalDirectory = services.providers(of: (any ExternalDirectoryFeature.Type).self).first?.directory(services)
    }

    static func client(_ services: Services, divisions: [String]) -> TandemClient {
        services.cluster.client(
            for: Principal(
                id: "apps:voice", name: "voice", clusterRoles: [.integration, .supervisor], divisions: divisions,
                permissions: []))
    }

    var dialer: any CallSource {
        source.withLock { source in
            if let source { return source }
            guard let feature = services.providers(of: (any DialingFeature.Type).self).first else {
                preconditionFailure("No feature provides the dialer")
            }
            let made = feature.source(for: OutboundLine(exchange: self), services)
            source = made
            return made
        }
    }

    var isConnected: Bool { link.withLock { $0.version != nil } }
    /// Whether this machine has room for new calls, and is not being drained.
    var acceptsCalls: Bool { machines.status.acceptsCalls }
    var sessions: [CallSession] { directory.withLock { Array($0.calls.values) } }

    @Sendable func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.machines.run() }
            group.addTask { await self.holdLocks() }
            group.addTask { await self.watchMachines() }
            group.addTask { await self.measureLoad() }
            group.addTask { await self.followSIP() }
            group.addTask { await self.followProxies() }
            group.addTask { await self.followAsterisk() }
            group.addTask { await self.followCluster() }
            group.addTask { await self.dialer.run() }
            for (task, loop) in taskLoops { group.addTask { await self.repeating(task, in: loop) } }
        }
    }

    func session(_ id: String) -> CallSession? { directory.withLock { $0.calls[id] } }

    func session(ofChannel id: String) -> CallSession? {
        directory.withLock { all in all.channels[id].flatMap { all.calls[$0] } }
    }

    func session(ofConversation id: String) -> CallSession? {
        directory.withLock { all in all.conversations[id].flatMap { all.calls[$0] } }
    }

    func sessions(ofUser id: String) -> [CallSession] {
        directory.withLock { all in (all.users[id] ?? []).sorted().compactMap { all.calls[$0] } }
    }

    /// Starts to carry a call. Returns nil if the machine is too busy, or its conversation has one already.
    /// - Parameter isResumed: whether the call is from before a restart, or from another machine.
    @discardableResult
    func open(_ stored: StoredCall, isResumed: Bool = false) -> CallSession? {
        let session = CallSession(stored, in: self)
        let state = stored.state
        guard isResumed || state.conversation.flatMap(otherMachine(ofConversation:)) == nil else { return nil }
        let isExempt = isResumed || isExempt(state)
        let isOpen = directory.withLock { all in
            guard state.conversation.flatMap({ all.conversations[$0] }) == nil,
                admits(stored, isExempt: isExempt, among: all)
            else {
                return false
            }
            all.calls[state.id] = session
            all.index(state, replacing: nil)
            return true
        }
        guard isOpen else {
            explainRefusal(of: state)
            return nil
        }
        machines.update { $0.set(CallCopy(stored: stored), as: state.id) }
        updateLoad()
        Task { await session.start() }
        return session
    }

    /// Removes a call that has ended or moved.
    /// - Parameter state: that of its session, if it has one.
    func forget(_ id: String, state: CallState?) {
        directory.withLock { all in
            all.index(nil, replacing: state)
            all.calls[id] = nil
        }
        limits.endReservations(ofCalls: [id])
        machines.update { $0.set(CallCopy?.none, as: id) }
        updateLoad()
    }

    func setLink(version: String?, problem: String?) {
        link.withLock { $0 = (version, problem) }
        machines.update { $0.status.isConnected = version != nil }
    }

    /// Whether the conversation has a call on any machine.
    func hasCall(in conversation: String) -> Bool {
        session(ofConversation: conversation) != nil || otherMachine(ofConversation: conversation) != nil
    }

    /// Whether a customer with this number is in a call on any machine.
    func isOnLine(_ number: String) -> Bool {
        directory.withLock { $0.numbers.values.contains(number) }
            || machines.others.withLock { $0.directory.numbers.values.contains(number) }
    }

    /// Returns false if two other calls of this caller are forwarded to the number, which is a loop through another
    /// system.
    func mayForward(_ call: CallState, to number: String) -> Bool {
        func count(in all: Directory) -> Int {
            all.forwards.count { $0.key != call.id && $0.value.contains([call.customer.number, number]) }
        }
        return directory.withLock { count(in: $0) } + machines.others.withLock { count(in: $0.directory) } < 2
    }

    func vacate(_ channel: String) { directory.withLock { $0.trunks[channel] = nil } }

    /// Returns a user's rights; nil if the user is disabled. While PostgreSQL is down, the last known ones apply.
    func principal(of user: String) async throws -> Principal? {
        do {
            let principal = try await services.sessions.currentPrincipal(user)
            principals.set(principal, for: user, now: services.now)
            return principal
        } catch {
            guard let known = principals.value(for: user, now: services.now) else { throw error }
            return known
        }
    }

    func knowsRights(of user: String) -> Bool { principals.value(for: user, now: services.now) != nil }

    /// Makes a user's tabs read their phone's state again.
    func refreshPhone(of user: String, notice: String? = nil) {
        let notice = notice.map { PhoneNotice(text: $0, time: services.now) }
        if let notice { notices.set(notice, for: user, now: services.now) }
        let signal = TabAudience(user: user).signal(.phone)
        guard machines.address != nil else { return services.hub.publish(signal) }
        machines.update { $0.refresh(user, notice: notice) }
        Task {
            // A tab can read its phone from any machine.
            await machines.flush()
            services.hub.publish(signal)
        }
    }

    func report(_ message: String, _ error: any Error) {
        if !(error is CancellationError), !Task.isCancelled { services.failures.report(message, error) }
    }

    static func newCallID() -> String { "call-" + Signer.randomID().prefix(20) }
}

extension Exchange.Directory {
    /// - Parameter state: nil after the call's end.
    mutating func index(_ state: CallState?, replacing old: CallState?) {
        if let old {
            for party in old.parties.values {
                if let channel = party.channel, channels[channel] == old.id { channels[channel] = nil }
                guard let user = party.user else { continue }
                users[user]?.remove(old.id)
                if users[user]?.isEmpty == true { users[user] = nil }
            }
            if let conversation = old.conversation, conversations[conversation] == old.id {
                conversations[conversation] = nil
            }
            numbers[old.id] = nil
            awaited[old.id] = nil
            forwards[old.id] = nil
            for use in old.uses {
                holders[use.resource]?.remove(use.holder)
                if holders[use.resource]?.isEmpty == true { holders[use.resource] = nil }
            }
        }
        guard let state else { return }
        for party in state.parties.values where party.isLive {
            if let channel = party.channel { channels[channel] = state.id }
            if let user = party.user { users[user, default: []].insert(state.id) }
        }
        if let conversation = state.conversation { conversations[conversation] = state.id }
        numbers[state.id] = state.customer.isUp ? state.customer.number : nil
        awaited[state.id] = state.awaitedNumber
        for use in state.uses { holders[use.resource, default: []].insert(use.holder) }
        let outside = state.parties.filter { $0.key != .customer && $0.value.isLive && $0.value.trunk != nil }
        if !outside.isEmpty { forwards[state.id] = Set(outside.values.map { [state.customer.number, $0.number] }) }
    }
}
