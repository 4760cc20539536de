import AppCore
import Asterisk
import CallControl
import Foundation
import JSONDocuments

import TandemSDK
import PhoneSetup

/// The events of Asterisk and of the cluster.
extension Exchange {
    /// Q.850 causes, which Asterisk sends as 404, 403 and 503.
    private enum Refusal: Int, Error {
        case unassigned = 1
        case forbidden = 21
        case congested = 34
    }

    private struct Replaced: Error, CustomStringConvertible {
        var description: String {
            "Another instance has connected to the same Asterisk. Stop one of them, and restart the other."
        }
    }

    func followAsterisk() async {
        repeat {
            var problem = "Asterisk has closed the connection."
            var isReplaced = false
            do {
                // Asterisk's times do not follow the test clock.
                let start = Date()
                try await ari.followEvents(
                    log: services.failures,
                    opened: {
                        try await recover(since: start)
                        didStart()
                        services.hub.publish(TabAudience.everybody.signal(.phone))
                    }, handle)
            } catch {
                isReplaced = error is Replaced
                problem =
                    isReplaced || error is StartupError || error is ARIClient.Refusal
                    ? "\(error)" : "Asterisk does not respond: \(error)"
                report("the connection to Asterisk has failed", error)
            }
            let users = isConnected ? browsers.users : []
            setLink(version: nil, problem: problem)
            didStart()
            for user in users { refreshPhone(of: user) }
            warnUsersOnCalls()
            let orphans = sessions
            // The calls go on in Asterisk, and are taken up again from their files.
            await Task { for session in orphans { await session.suspend() } }.value
            directory.withLock { $0 = Directory() }
            if !orphans.isEmpty { request(.health) }
            if isReplaced { return }
        } while (try? await Task.sleep(for: .milliseconds(250))) != nil
    }

    private func didStart() {
        hasStarted.store(true, ordering: .relaxed)
        startChanges.notify()
    }

    func followCluster() async {
        repeat {
            do {
                try await cluster.follow(["conversation:*", "queue:*"], renewEvery: ClusterGateway.streamRenewal) {
                    update in
                    switch update {
                    case .event(let event): handle(event)
                    case .opened, .reset:
                        for session in sessions { session.wake(rereading: true) }
                        request(.callbacks)
                    case .unavailable: break
                    }
                }
            } catch {
                report("the cluster refused the event stream for calls", error)
            }
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }

    private func handle(_ event: TandemEvent) {
        let data = event.document["data"]
        guard event.typeValue != .conversationMessagePosted,
            let id = event.subject.hasPrefix("queue/")
                ? data?["conversation"]?.text : String(event.subject.trimmingPrefix("conversation/"))
        else { return }
        session(ofConversation: id)?.wake(rereading: true)
        if event.typeValue == .conversationDialing { dialCallback(id, by: data?["agent"]?.text) }
    }

    /// Takes up the calls that were running before a restart, and hangs up what belongs to none.
    private func recover(since start: Date) async throws {
        let version = try await ari.check()
        // A reload waits for the DNS, whose outage must not keep the calls from being taken up.
        do { try await configureAsterisk(isForced: true) } catch {
            report("Asterisk has not loaded its configuration, which is repeated", error)
        }
        await browsers.recover(try await ari.channels())
        await renewOwnership()
        let all = try await ari.channels()
        followReturnPaths(of: all)
        let channels = Dictionary(all.map { ($0.id, $0.isUp) }) { first, _ in first }
        let bridges = try await ari.bridges()
        var known = Set(browsers.copies.keys)
        var calls: [StoredCall] = []
        for var stored in try await interruptIfRestarted(storedCalls(channels: all, bridges: bridges)) {
            stored.reconcile(channels: channels, bridges: bridges, now: services.now)
            for party in stored.state.parties.values where party.isLive {
                guard let channel = party.channel else { continue }
                let use = party.trunk.map { ResourceUse(of: $0, channel: channel, call: stored.state.id) }
                directory.withLock { $0.trunks[channel] = use }
                if Browsers.isBrowser(channel) { browsers.claim(channel, for: stored.state.id) }
            }
            known.formUnion(stored.resources)
            if stored.media.bridges.isEmpty { try await LineSilence.stopAll(of: stored.state.id, ari) }
            calls.append(stored)
        }
        for channel in all where channel.isInApplication || channel.id.hasPrefix("call-") {
            guard !known.contains(channel.id) else { continue }
            if !channel.isArriving || channel.id.hasPrefix("call-") {
                try await ari.hangUp(channel.id)
            } else if channel.createdAt ?? start < start {
                // Its event went to an earlier connection. A newer call is announced by the events that follow.
                try await ari.hangUp(channel.id, cause: Refusal.congested.rawValue)
            }
        }
        for id in bridges.map(\.id) where id.hasPrefix("call-") && !known.contains(id) {
            try await ari.sendIfPresent("DELETE", "bridges/\(id)")
        }
        let gone = machines.own.withLock { Set($0.calls.keys) }.subtracting(calls.map(\.state.id))
        for id in gone { forget(id, state: nil) }
        setLink(version: version, problem: nil)
        for stored in calls where stored.yieldedAt == nil { open(stored, isResumed: true) }
        request(.callbacks)
        request(.health)
    }

    private func handle(_ event: ARIEvent) async throws {
        if case .entered(let channel, _) = event { noteDialog(of: channel) }
        testCalls.running?.take(event)
        switch event {
        case .applicationReplaced: throw Replaced()
        case .measured(let channel, let statistics): return endedChannels.add(statistics, of: channel)
        case .entered(let channel, let arguments) where arguments.first == "inbound":
            return receive(channel, arguments)
        // The call ends with the channel that was replaced.
        case .replacing(let channel): try? await ari.hangUp(channel)
        // Its target has passed no route and no limit, and Asterisk has no option against following it.
        case .redirected(_, let follower): try? await ari.hangUp(follower)
        case .left(let channel), .destroyed(let channel, _, _):
            if case .left = event, await session(ofChannel: channel)?.isInDialPlan == true { return }
            vacate(channel)
            returnPaths.withLock { $0.end(channel, now: Date()) }
            directory.withLock { _ = $0.arriving.remove(channel) }
            if Browsers.isBrowser(channel) { return await drop(browser: channel) }
        default: break
        }
        if let channel = event.channel { await session(ofChannel: channel)?.handle(event, of: channel) }
    }

    /// Admits an incoming call in the background, so that the events of other calls do not wait for the database.
    private func receive(_ incoming: ARIChannel, _ arguments: [String]) {
        let channel = incoming.id
        directory.withLock { _ = $0.arriving.insert(channel) }
        followReturnPath(of: incoming, in: plans.latest)
        Task {
            do { try await admit(incoming, arguments) } catch {
                try? await ari.hangUp(channel, cause: (error as? Refusal ?? .congested).rawValue)
            }
            guard directory.withLock({ $0.arriving.remove(channel) }) == nil else { return }
            vacate(channel)
            await session(ofChannel: channel)?.handle(.left(channel: channel), of: channel)
        }
    }

    private func admit(_ channel: ARIChannel, _ arguments: [String]) async throws {
        let plan = try await plans.current()
        guard arguments.count >= 3, arguments.dropFirst(3).first == proxies?.key else { throw Refusal.forbidden }
        guard !Self.isLate(channel, offeredAt: arguments.dropFirst(4).first) else { throw Refusal.congested }
        var caller = Party(number: nil, now: services.now)
        caller.channel = channel.id
        caller.phase = .ringing
        let dialled = await dialledNumber(of: channel, in: plan)
        var divisions: [String]?
        var headers: IncomingHeaders?
        let transport: SIPTransport
        if let (id, trunk) = plan.trunk(ofEndpoint: arguments[1]) {
            caller.trunk = id
            caller.number = plan.callerNumber(channel.callerNumber, calling: dialled, on: id)
            headers = try await self.headers(of: channel, on: id, in: plan)
            if headers?.isWithheld == true {
                caller.number = nil
                caller.isWithheld = true
            }
            transport = trunk.transport
        } else if let phone = plan.phones[arguments[1]] {
            caller.user = phone.user
            caller.name = plan.staff[phone.user]?.name
            caller.number = plan.number(of: phone.user)
            // Even the phone of a disabled user can call for help.
            if let call = StoredCall(emergencyFrom: caller, to: channel.dialledNumber, in: plan, now: services.now) {
                guard open(call) != nil else { throw Refusal.congested }
                return
            }
            guard let user = try await principal(of: phone.user) else { throw Refusal.forbidden }
            caller.name = user.name
            divisions = user.dialingDivisions
            transport = phone.transport
        } else {
            throw Refusal.forbidden
        }
        // Asterisk accepts an endpoint's calls on any transport.
        guard transport != .tls || arguments[2] == "1" else { throw Refusal.forbidden }
        if caller.trunk != nil,
            testCalls.running?.claim(channel.id, from: caller.number, to: plan.normalized(dialled)) == true
        {
            return
        }
        // The proxy, or the carrier, then tries another machine. The last one keeps taking calls while it is drained.
        let isWanted = machines.status.isInService || machines.acceptingPeers.isEmpty
        guard caller.user.flatMap(machine(withDeskCallOf:)).map({ $0 == machines.name }) ?? isWanted else {
            throw Refusal.congested
        }
        let destination = await permittedDestination(of: dialled, from: divisions, in: plan)
        // A desk phone shows only the status 403.
        if case .refused(let reason) = destination, let user = caller.user { refreshPhone(of: user, notice: reason) }
        guard var stored = StoredCall(from: caller, to: destination, in: plan, now: services.now) else {
            throw divisions == nil ? Refusal.unassigned : .forbidden
        }
        stored.state.headers = headers?.attributes
        if let trunk = caller.trunk, await !occupy(trunk, with: channel.id, for: stored.state.id) {
            throw Refusal.congested
        }
        if await rejoin(stored) { return }
        guard let session = open(stored) else {
            throw Refusal.congested
        }
        if plan.trunks[caller.trunk ?? ""]?.passesCallerId == true { Task { await CallGuests.nameCaller(in: session) } }
    }

    private func headers(of channel: ARIChannel, on trunk: String, in plan: DialPlan) async throws -> IncomingHeaders {
        var values: [String: String] = [:]
        for name in IncomingHeaders.wanted(among: try await ari.headerNames(of: channel.id)) {
            values[name] = try await ari.header(name, of: channel.id)
        }
        return IncomingHeaders(values) { plan.callerNumber($0, calling: channel.dialledNumber, on: trunk) }
    }
}

extension Principal {
    var dialingDivisions: [String] { seesAllDivisions ? ["*"] : divisions }
}
