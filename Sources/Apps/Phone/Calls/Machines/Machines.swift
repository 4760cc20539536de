import AppCore
import Foundation
import Synchronization
import TandemSDK

/// The voice machines that carry calls together. Each sends the others a copy of its calls and browsers.
///
/// Without `voice.machine` there are no others, and this one is the leader.
final class Machines: Sendable {
    private static let reportInterval = Duration.seconds(1)
    /// Changes are collected for this long after each report.
    private static let reportPause = Duration.milliseconds(15)
    private static let flushLimit = Duration.milliseconds(400)
    private static let listInterval = Duration.seconds(10)

    /// Nil without `voice.machine`.
    let address: MachineAddress?
    let own = Mutex(OwnState())
    let others = Mutex(PeerState())
    /// Notified when the list of machines, or the status of one, may have changed.
    let statusChanges = Changes()
    private let services: Services
    private let client: PeerClient
    private let ownChanges = Changes()
    private let deliveries = Changes()
    private let isListed = Atomic(false)
    /// When the last report was sent that each machine has accepted.
    private let acceptedAt = Mutex<[String: ContinuousClock.Instant]>([:])
    private let leadsUntil = Mutex(ContinuousClock.now)

    init(_ services: Services, _ voice: Settings.Voice) {
        self.services = services
        client = PeerClient(services)
        address = voice.machine.map {
            MachineAddress(
                name: services.settings.instanceName, url: $0.url ?? services.settings.instanceURL, host: $0.address,
                sipPort: voice.sip.port, runsProxy: voice.proxy?.runsHere == true)
        }
    }

    var name: String { services.settings.instanceName }
    var status: MachineStatus { own.withLock(\.status) }
    /// Whether this machine does the work that only one may do. Two never believe that at once.
    var isLeader: Bool { address == nil || leadsUntil.withLock { .now < $0 } }

    /// Whether the list of machines has been read since the start.
    var hasList: Bool { isListed.load(ordering: .relaxed) }

    /// The other machines that have reported lately.
    var livePeers: [PeerState.Peer] {
        others.withLock { $0.peers.values.filter { $0.isUp(now: .now) } }.sorted { $0.address.name < $1.address.name }
    }

    /// Whether every machine that could take over this one's calls has just learned that it works.
    var isHeardByAll: Bool {
        let names = others.withLock { $0.peers.filter { !$1.isLost }.keys }
        return acceptedAt.withLock { times in
            !names.isEmpty
                && names.allSatisfy { name in times[name].map { .now - $0 < PeerState.silenceLimit } ?? false }
        }
    }

    /// The leader, if that is another machine.
    var otherLeader: String? { isLeader ? nil : livePeers.first { $0.status?.isLeader == true }?.address.name }

    /// Whether every call of another machine has a copy here, apart from changes that are on their way.
    var hasAllCalls: Bool {
        address == nil || (isListed.load(ordering: .relaxed) && others.withLock { $0.hasAllCalls(now: .now) })
    }

    /// The other machines that take new calls, the one with the fewest calls first.
    var acceptingPeers: [String] {
        let names = livePeers.filter { $0.status?.acceptsCalls == true && !$0.isLost }.map(\.address.name)
        guard names.count > 1 else { return names }
        let counts = callCounts
        return names.sorted { counts[$0] ?? 0 < counts[$1] ?? 0 }
    }

    /// The number of calls on each other machine.
    var callCounts: [String: Int] {
        others.withLock { $0.calls.values.reduce(into: [:]) { $0[$1.machine, default: 0] += 1 } }
    }

    func lead(until time: ContinuousClock.Instant) { leadsUntil.withLock { $0 = time } }

    /// Changes this machine's state, and reports that to the others.
    func update(_ change: (inout OwnState) -> Void) {
        let (isChanged, isStatusChanged) = own.withLock { state in
            let before = (state.version, state.status)
            change(&state)
            return (state.version != before.0, state.status != before.1)
        }
        if isChanged { ownChanges.notify() }
        if isStatusChanged { statusChanges.notify() }
    }

    /// Waits briefly until the live machines have all earlier changes. Returns whether they do.
    @discardableResult
    func flush() async -> Bool {
        guard address != nil else { return true }
        let version = own.withLock(\.version)
        let names = livePeers.map(\.address.name)
        let isDone = try? await deliveries.wait(upTo: Self.flushLimit) {
            own.withLock { state in names.allSatisfy { state.backlogs[$0]?.delivered ?? version >= version } }
        }
        return isDone == true
    }

    /// Returns the response's JSON.
    func json(of request: PeerRequest, from machine: String, timeout: Duration = .seconds(10)) async throws -> [UInt8] {
        guard let address = others.withLock({ $0.peers[machine]?.address }) else {
            throw Problem.unavailable("The voice machine \(machine) has been removed.")
        }
        return try await client.send(request, to: address, timeout: timeout)
    }

    func send<Output: Decodable>(
        _ request: PeerRequest, to machine: String, timeout: Duration = .seconds(10),
        as type: Output.Type = Output.self
    ) async throws -> Output {
        try TandemJSON.decode(from: try await json(of: request, from: machine, timeout: timeout))
    }

    /// Follows the list of machines and reports to each, until the task is cancelled.
    func run() async {
        guard let address else { return }
        async let _: Void = reportToAll(from: address)
        await services.scheduler.loop("list of voice machines", every: Self.listInterval)
            .woken(by: MachineStore.topic, on: services.hub)
            .run { try await readList() }
    }

    func readList() async throws {
        guard let address else { return }
        let entries = try await MachineStore(services: services).entries(including: address)
        let listed = Set(entries.map(\.address.name))
        others.withLock { state in
            for entry in entries where entry.address.name != name { state.add(entry.address, now: .now) }
            for (name, peer) in state.peers where !listed.contains(name) && !peer.isUp(now: .now) { state.remove(name) }
        }
        update { $0.status.isDraining = entries.contains { $0.address.name == name && $0.isDraining } }
        isListed.store(true, ordering: .relaxed)
        statusChanges.notify()
    }

    private func reportToAll(from address: MachineAddress) async {
        await withDiscardingTaskGroup { group in
            func newPeers() -> [String] {
                let names = others.withLock { Array($0.peers.keys) }
                return own.withLock { state in names.filter { state.backlogs[$0] == nil } }
            }
            while (try? await statusChanges.wait(upTo: Self.reportInterval, until: { !newPeers().isEmpty })) != nil {
                for machine in newPeers() {
                    own.withLock { $0.start(Signer.randomID(), for: machine) }
                    group.addTask { await self.report(to: machine, from: address) }
                }
            }
        }
    }

    /// Sends each change, and at least one report a second, for as long as the machine is listed.
    private func report(to machine: String, from address: MachineAddress) async {
        defer { own.withLock { $0.start(nil, for: machine) } }
        var hasFailed = false
        while !Task.isCancelled, others.withLock({ $0.peers[machine] != nil }) {
            let (next, version) = own.withLock { ($0.report(for: machine, from: address), $0.version) }
            guard let report = next else { return }
            let start = ContinuousClock.now
            do {
                let receipt: MachineReport.Receipt = try await send(.report(report), to: machine, timeout: .seconds(3))
                own.withLock { state in
                    if receipt.needsAll { return state.start(Signer.randomID(), for: machine) }
                    state.didDeliver(report, at: version, to: machine, isKept: !receipt.isLost)
                }
                let isAccepted = receipt == MachineReport.Receipt() && report.status.isConnected
                acceptedAt.withLock { $0[machine] = isAccepted ? start : nil }
                deliveries.notify()
                hasFailed = false
                try await Task.sleep(for: Self.reportPause)
                try await ownChanges.wait(upTo: Self.reportInterval) {
                    own.withLock { $0.backlogs[machine]?.delivered != $0.version }
                }
            } catch {
                guard !Task.isCancelled else { return }
                if !hasFailed {
                    services.failures.report("a voice machine gets no reports", error, ["machine": "\(machine)"])
                }
                hasFailed = true
                // This also bounds the backlog.
                own.withLock { $0.start(Signer.randomID(), for: machine) }
                try? await Task.sleep(for: Self.reportInterval / 2)
            }
        }
    }
}
