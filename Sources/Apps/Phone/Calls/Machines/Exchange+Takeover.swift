import AppCore
import Asterisk
import CallControl
import Foundation
import Recordings

/// Takes over the calls of a failed machine, and gives up the calls that another machine has taken over.
extension Exchange {
    private static let watchInterval = Duration.milliseconds(400)
    /// Each machine in turn gets this long to continue the calls of a failed one.
    private static let adoptionTurn = Duration.seconds(10)

    func holdLocks() async {
        guard machines.address != nil else { return }
        await withDiscardingTaskGroup { group in
            group.addTask {
                await self.services.scheduler.loop("voice lock", every: Ownership.renewInterval).run {
                    if self.isConnected { await self.renewOwnership() }
                }
            }
            await services.scheduler.loop("voice leader", every: Ownership.renewInterval).run {
                // A machine that is being drained leaves the lead to the others.
                if isConnected, !machines.status.isDraining || machines.acceptingPeers.isEmpty {
                    try? await ownership.renewLeadership()
                }
                machines.update { [isLeader = machines.isLeader] in $0.status.isLeader = isLeader }
            }
        }
    }

    func renewOwnership() async {
        guard machines.address != nil else { return }
        do { try await ownership.renew { await relinquishCalls() } } catch {
            report("this voice machine's lock was not renewed", error)
        }
    }

    /// Watches the other machines until the task is cancelled.
    func watchMachines() async {
        guard machines.address != nil else { return }
        var wereUp: Set<String> = []
        await services.scheduler.loop("voice machines", every: Self.watchInterval, waitsFirst: true).run {
            let peers = machines.others.withLock { Array($0.peers.values) }
            let working = Set(peers.filter { $0.isWorking(now: .now) }.map(\.address.name))
            if working != wereUp {
                for machine in working.symmetricDifference(wereUp) { refreshPhones(on: machine) }
                machines.statusChanges.notify()
                request(.health)
            }
            wereUp = working
            await adoptOverlookedCalls()
            await settleMoves()
            await settleBrowsers()
            await withDiscardingTaskGroup { group in
                for peer in peers where isConnected && !working.contains(peer.address.name) && !peer.isLost {
                    group.addTask {
                        do { try await self.takeOverIfFailed(peer) } catch {
                            self.report("the calls of a failed voice machine were not taken over yet", error)
                        }
                    }
                }
            }
        }
    }

    /// Calls keep their audio while only the applications are down, so a machine whose Asterisk responds keeps them.
    private func takeOverIfFailed(_ peer: PeerState.Peer) async throws {
        let name = peer.address.name
        guard let epoch = peer.status?.epoch, peer.wasComplete,
            await !SIPProbe.responds(host: peer.address.host, port: peer.address.sipPort),
            machines.others.withLock({ $0.peers[name]?.isWorking(now: .now) }) == false
        else { return }
        machines.others.withLock { $0.setClaimed(true, name) }
        let claim = try await ownership.claim(name, epoch: epoch)
        guard claim != .refused else { return machines.others.withLock { $0.setClaimed(false, name) } }
        let users = self.users(on: name)
        machines.others.withLock { $0.lose(name, epoch: epoch, now: .now) }
        if claim == .granted {
            let calls = machines.others.withLock { state in state.takeOrphans { $0.machine == name } }
            services.failures.logger.warning(
                "a voice machine has failed, and this one takes over its calls",
                metadata: ["machine": "\(name)", "calls": "\(calls.count)"])
            await adopt(calls)
        }
        await settleBrowsers()
        refreshPhonesLocally(of: users)
        machines.statusChanges.notify()
        request(.health)
    }

    /// Continues the calls that the winner of a lock has not: it can lack a copy, miss its win, or fail too.
    private func adoptOverlookedCalls() async {
        guard isConnected, let rank = machines.liveNames.firstIndex(of: machines.name) else { return }
        let wait = Self.adoptionTurn * (rank + 1)
        let calls = machines.others.withLock { $0.takeOverlookedOrphans(after: wait, now: .now) }
        guard !calls.isEmpty else { return }
        services.failures.logger.warning(
            "no voice machine has continued some calls of a failed one, so this one does",
            metadata: ["calls": "\(calls.count)"])
        await adopt(calls)
    }

    /// Ends this machine's part in the calls that another has taken over, without a report to the cluster.
    private func relinquishCalls() async {
        let ids = machines.own.withLock(\.copied)
        services.failures.logger.warning(
            "another voice machine has taken over this one's calls", metadata: ["calls": "\(ids.count)"])
        for id in ids { await relinquish(id) }
    }

    /// Drops a call that another machine has now.
    func relinquish(_ id: String) async {
        let session = session(id)
        await session?.suspend()
        let state = await session?.state
        if let stored = try? folder.load(StoredCall.self, from: .calls, id + ".json").get(), stored.yieldedAt == nil {
            // The other machine has rescued or ended these legs, and a hang-up could end a rescued one.
            for leg in (stored.dialogs ?? [:]).values { await dropSilently(leg) }
            // The other machine waits for these browsers, which cannot be freed without Asterisk.
            for channel in stored.resources where !isConnected && Browsers.isBrowser(channel) {
                await drop(browser: Browsers.lender(of: channel) ?? channel)
            }
            do { try await release(stored) } catch { report("a call that was taken over was not cleared", error) }
        }
        folder.remove(.calls, id + ".json")
        forget(id, state: state)
        request(.recordings)
    }

    /// Keeps what was recorded, and hangs up.
    func release(_ stored: StoredCall) async throws {
        for recording in [stored.recording, stored.message].compactMap(\.self) {
            try recordings.submit(recording.part.interrupted, for: recording.owner)
        }
        if let voicemail = stored.voicemail { try recordings.submit(voicemail.part.interrupted, for: nil) }
        for bridge in stored.media.bridges.keys { try await ari.sendIfPresent("DELETE", "bridges/\(bridge)") }
        for channel in stored.resources where stored.media.bridges[channel] == nil {
            try await dismiss(channel, from: stored.state.id)
        }
    }
}
