import APIClient
import AppCore
import Asterisk
import Foundation
import PhoneSetup
import Synchronization

/// The Kamailio proxies of all voice machines, and the tables of this machine's own.
final class Proxies: Sendable {
    private struct State {
        var observed = ProxyChoice()
        var clients: [String: ProxyClient] = [:]
        var blocked: [String] = []
    }

    private static let pollInterval = Duration.seconds(1)
    /// Without PostgreSQL, the other machines are known from their reports after this long.
    private static let listWait = Duration.seconds(5)
    private static let loadLimit = Duration.seconds(3)
    private static let loadInterval = Duration.milliseconds(50)

    /// Proves that a SIP request comes from a voice machine.
    let key: String
    private let token: String
    private let settings: Settings.SIPProxy
    private let asterisk: AsteriskFolder
    private let own: MachineAddress
    private let machines: Machines
    private let state = Mutex(State())
    /// Makes Asterisk register again after a restart of the applications, which have lost the outcomes.
    private let startID = Signer.randomID().prefix(8)
    private let startedAt = ContinuousClock.now

    /// Returns nil without `voice.proxy`.
    init?(_ services: Services, folder: AsteriskFolder, machines: Machines) throws {
        guard let settings = folder.settings.proxy, let own = machines.address else { return nil }
        key = try services.signer.sign(["sip"], for: "voice proxy")
        token = try services.signer.sign(["http"], for: "voice proxy")
        self.settings = settings
        self.own = own
        self.machines = machines
        asterisk = folder
    }

    /// All voice machines, by name; nil just after a start, while some may be missing.
    var all: [MachineAddress]? { machines.hasList || .now - startedAt > Self.listWait ? known : nil }

    private var known: [MachineAddress] {
        (machines.others.withLock { $0.peers.values.map(\.address) } + [own]).sorted { $0.name < $1.name }
    }

    private var floating: String? { settings.address.map { ProxyRoute.address($0, settings.innerPort) } }
    private var addresses: [String] { known.filter(\.runsProxy).map(inner) }
    private var observed: ProxyChoice { state.withLock(\.observed) }

    /// The proxies through which Asterisk calls and registers.
    var routes: SIPEndpoints.Routes {
        let observed = observed
        func route(to proxy: String, run: String? = nil) -> ProxyRoute {
            ProxyRoute(
                proxy: proxy,
                host: observed.statuses[proxy]?.host ?? asterisk.settings.proxyHost(ofMachineAt: own.host),
                machine: own.asterisk, key: key, run: run)
        }
        let preferred = (own.runsProxy ? [inner(own)] : []) + addresses
        let calling = floating ?? observed.firstRunning(among: preferred) ?? preferred.first ?? inner(own)
        // All machines choose the same proxy, so that the carrier gets the same contact.
        let registering = floating ?? observed.firstRunning(among: addresses) ?? calling
        let run = isRegistrar ? observed.statuses[registering].map { "\($0.run)-\(startID)" } : nil
        return .init(calls: route(to: calling), registrations: run.map { route(to: registering, run: $0) })
    }

    /// Whether this machine registers the trunks. If two do for a moment, they renew the same contact.
    private var isRegistrar: Bool {
        all != nil && !machines.livePeers.contains { $0.status?.isConnected == true && $0.address.name < own.name }
    }

    var list: [TelephonyHealth.TelephonyProxy] {
        let observed = observed
        let holder = floating.flatMap { observed.isRunning($0) ? observed.statuses[$0]?.machine : nil }
        return known.filter(\.runsProxy).map {
            .init(
                id: $0.name, isUp: observed.isRunning(inner($0)),
                holdsAddress: floating == nil ? nil : holder == inner($0))
        }
    }

    /// The machines whose proxy has been silent for some time, and whether the floating address has.
    var failures: (machines: [String], isAddressLost: Bool) {
        let observed = observed
        return (
            known.filter { $0.runsProxy && observed.hasFailed(inner($0)) }.map(\.name),
            floating.map(observed.hasFailed) == true
        )
    }

    /// Queries each proxy every second, until the task is cancelled.
    func watch(on scheduler: Scheduler) async {
        await scheduler.loop("SIP proxies", every: Self.pollInterval, spacing: Self.pollInterval).run {
            let targets = addresses + [floating].compactMap(\.self)
            state.withLock { state in
                state.observed.keep(targets)
                state.clients = state.clients.filter { targets.contains($0.key) }
            }
            await withDiscardingTaskGroup { group in
                for target in Set(targets) { group.addTask { await self.poll(target) } }
            }
        }
    }

    private func poll(_ target: String) async {
        let status = try? await client(target).status()
        let isChanged = state.withLock { state in
            let before = state.observed
            state.observed.record(status, of: target)
            return state.observed != before
        }
        if isChanged { machines.statusChanges.notify() }
    }

    /// Gives this machine's proxy the trunks and phones, and waits briefly until they are in effect.
    func load(_ plan: ProxyPlan) async throws {
        guard let folder = ProxyFolder(asterisk) else { return }
        try folder.write(.plan, plan.entries, version: plan.version)
        try await wait(until: inner(own), has: plan.version)
    }

    /// That proxy keeps a withdrawal from the carrier for as long as its own plan has the registration.
    func waitUntilRegisteringProxyHas(_ version: String) async throws {
        if let route = routes.registrations { try await wait(until: route.proxy, has: version) }
    }

    private func wait(until proxy: String, has version: String) async throws {
        let deadline = ContinuousClock.now + Self.loadLimit
        while .now < deadline, let status = try? await client(proxy).status(), status.plan != version {
            try await Task.sleep(for: Self.loadInterval)
        }
    }

    /// The table of machines for this machine's proxy; nil while they are not known.
    var machineEntries: ProxyFolder.Entries? {
        guard let all else { return nil }
        let accepting = Set(machines.acceptingPeers + (machines.status.acceptsCalls ? [own.name] : []))
        var entries = ["key": key, "token": token]
        for (index, machine) in all.enumerated() {
            entries["asterisk/\(index)"] = machine.asterisk
            entries["accepts/\(machine.asterisk)"] = accepting.contains(machine.name) ? "yes" : "no"
        }
        // A program on the holder of the floating address can send from that.
        for host in all.map(\.host) + [settings.address].compactMap(\.self) { entries["host/\(host)"] = "yes" }
        for (index, proxy) in all.filter({ $0.runsProxy && $0 != own }).enumerated() {
            entries["proxy/\(index)"] = inner(proxy)
        }
        for address in state.withLock(\.blocked) { entries["blocked/\(address)"] = "yes" }
        for move in moves.sorted(by: { $0.sequence < $1.sequence }) { entries[move.name] = move.value }
        return entries
    }

    /// The rescued legs of all machines.
    private var moves: [SIPDialog.Move] {
        func moves(of call: CallCopy) -> [SIPDialog.Move] { call.stored.dialogs?.values.compactMap(\.move) ?? [] }
        return machines.own.withLock { $0.calls.values.flatMap(moves) }
            + machines.others.withLock { $0.calls.values.flatMap { moves(of: $0.copy) } }
    }

    func write(machines entries: ProxyFolder.Entries) throws {
        let all = entries.merging(["certificate": "stamp " + asterisk.certificateStamp]) { $1 }
        try ProxyFolder(asterisk)?.write(.machines, all, version: ProxyPlan.version(of: all, key: key))
    }

    /// Makes this machine's proxy refuse every request from these addresses, and from no others.
    func block(_ addresses: [String]) {
        state.withLock { $0.blocked = addresses }
        machines.statusChanges.notify()
    }

    func takePasswordChecks() async throws -> [SecurityLog.Entry] {
        guard own.runsProxy else { return [] }
        do { return try await client(inner(own)).takePasswordChecks() } catch APIClientError.notReachable {
            // A proxy that is down has its own alert.
            return []
        }
    }

    /// Returns nil if no proxy responds.
    func registeredPhones() async -> Set<String>? {
        let observed = observed
        for proxy in ([floating].compactMap(\.self) + addresses).filter(observed.isRunning).prefix(2) {
            if let phones = try? await client(proxy).registeredPhones() { return phones }
        }
        return nil
    }

    /// Makes all proxies offer this caller's next calls to this machine first.
    func expectTestCall(from caller: String) async {
        let digits = String(caller.suffix(TestCallTrace.comparedDigits))
        await withDiscardingTaskGroup { group in
            for proxy in addresses.filter(observed.isRunning) {
                group.addTask { try? await self.client(proxy).expectTestCall(from: digits, at: self.own.asterisk) }
            }
        }
    }

    private func inner(_ machine: MachineAddress) -> String { ProxyRoute.address(machine.host, settings.innerPort) }

    private func client(_ address: String) -> ProxyClient {
        state.withLock { state in
            let client = state.clients[address] ?? ProxyClient(address: address, token: token)
            state.clients[address] = client
            return client
        }
    }
}

extension MachineAddress {
    /// The address and SIP port of its Asterisk.
    var asterisk: String { ProxyRoute.address(host, sipPort) }
}
