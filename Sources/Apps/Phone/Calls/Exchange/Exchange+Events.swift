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
            var (problem, isReplaced) = ("Asterisk has closed the connection.", false)
            do {
                try await ari.followEvents(opened: recover, handle)
            } catch {
                isReplaced = error is Replaced
                problem =
                    isReplaced || error is StartupError || error is ARIClient.Refusal
                    ? "\(error)" : "Asterisk does not respond: \(error)"
                report("the connection to Asterisk has failed", error)
            }
            link.withLock { $0 = (nil, problem) }
            let orphans = sessions
            // The calls go on in Asterisk, and are taken up again from their files.
            await Task { for session in orphans { await session.suspend() } }.value
            directory.withLock { $0 = Directory() }
            if !orphans.isEmpty { request(.health) }
            if isReplaced { return }
        } while (try? await Task.sleep(for: .milliseconds(250))) != nil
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
        guard event.type != "com.tandem.conversation.messagePosted.v1",
            let id = event.subject.hasPrefix("queue/")
                ? data?["conversation"]?.text : String(event.subject.trimmingPrefix("conversation/"))
        else { return }
        session(ofConversation: id)?.wake(rereading: true)
        if event.type == "com.tandem.conversation.dialing.v1" { dialCallback(id, by: data?["agent"]?.text) }
    }
    /// Takes up the calls that were running before a restart, and hangs up what belongs to none.
    private func recover() async throws {
        let version = try await ari.check()
        try await configureAsterisk(isForced: true)
        let all = try await ari.send("GET", "channels").list ?? []
        let channels = Dictionary(all.map { ($0["id"]?.text ?? "", $0["state"] == "Up") }) { first, _ in first }
        let bridges = try await ari.send("GET", "bridges").list ?? []
        await browsers.recover(Set(channels.keys))
        var known = Set(channels.keys.filter(Browsers.isBrowser))
        var calls: [StoredCall] = []
        for var stored in try await storedCalls(channels: all, bridges: bridges) {
            stored.reconcile(channels: channels, bridges: bridges, now: services.now)
            for party in stored.state.parties.values where party.isLive {
                guard let channel = party.channel else { continue }
                if let trunk = party.trunk { directory.withLock { $0.trunks[channel] = trunk } }
                if Browsers.isBrowser(channel) { browsers.claim(channel, for: stored.state.id) }
            }
            known.formUnion(stored.resources)
            if stored.media.bridges.isEmpty { try await CallerLine.stopSilences(of: stored.state.id, ari) }
            calls.append(stored)
        }
        for channel in all
        where channel["dialplan"]?["app_name"] == "Stasis" || channel["id"]?.text?.hasPrefix("call-") == true {
            // A call that has just arrived is announced by the events that follow.
            let isNew = channel["state"] == "Ring" && channel["id"]?.text?.hasPrefix("call-") == false
            if let id = channel["id"]?.text, !known.contains(id), !isNew { try await ari.hangUp(id) }
        }
        for id in bridges.compactMap({ $0["id"]?.text }) where id.hasPrefix("call-") && !known.contains(id) {
            try await ari.sendIfPresent("DELETE", "bridges/\(id)")
        }
        link.withLock { $0 = (version, nil) }
        for stored in calls { open(stored) }
        request(.callbacks)
        request(.health)
    }

    private func handle(_ event: JSONValue) async throws {
        let type = event["type"]?.text
        let target = event["playback"]?["target_uri"]?.text.map { String($0.trimmingPrefix("channel:")) }
        guard let channel = event["channel"]?["id"]?.text ?? target else {
            if type == "ApplicationReplaced" { throw Replaced() }
            return
        }
        if type == "StasisEnd", await session(ofChannel: channel)?.isInDialPlan == true { return }
        if type == "StasisEnd" || type == "ChannelDestroyed" {
            vacate(channel)
            directory.withLock { _ = $0.arriving.remove(channel) }
            if Browsers.isBrowser(channel) { return await drop(browser: channel) }
        }
        if type == "StasisStart", event["args"]?.list?.first == "inbound" {
            directory.withLock { _ = $0.arriving.insert(channel) }
            // The events of other calls do not wait for the database.
            Task {
                do { try await admit(channel, event) } catch {
                    try? await ari.hangUp(channel, cause: (error as? Refusal ?? .congested).rawValue)
                }
                guard directory.withLock({ $0.arriving.remove(channel) }) == nil else { return }
                vacate(channel)
                await session(ofChannel: channel)?.handle(["type": "StasisEnd"], of: channel)
            }
        } else {
            await session(ofChannel: channel)?.handle(event, of: channel)
        }
    }

    private func admit(_ channel: String, _ event: JSONValue) async throws {
        let (plan, arguments) = (try await plans.current(), event["args"]?.list?.compactMap(\.text) ?? [])
        guard arguments.count == 3 else { throw Refusal.forbidden }
        var caller = Party(
            number: event["channel"]?["caller"]?["number"]?.text.flatMap(plan.normalized), now: services.now)
        caller.channel = channel
        caller.phase = .ringing
        var divisions: [String]?
        let transport: SIPTransport
        if let (id, trunk) = plan.trunk(ofEndpoint: arguments[1]) {
            caller.trunk = id
            transport = trunk.transport

        } else if let phone = plan.phones[arguments[1]],
            let user = try await principal(of: phone.user)
        {
            caller.user = user.id
            caller.name = user.name
            caller.number = plan.number(of: user.id)
            divisions = user.dialingDivisions
            transport = phone.transport
        } else {
            throw Refusal.forbidden
        }
        // Asterisk accepts an endpoint's calls on any transport.
        guard transport != .tls || arguments[2] == "1" else { throw Refusal.forbidden }
        let destination = plan.destination(of: event["channel"]?["dialplan"]?["exten"]?.text ?? "", from: divisions)
        guard let stored = StoredCall(from: caller, to: destination, in: plan, now: services.now) else {
            throw divisions == nil ? Refusal.unassigned : .forbidden
        }
        guard caller.trunk.map({ occupy($0, with: channel) }) != false, let session = open(stored) else {
            throw Refusal.congested
        }
        if plan.trunks[caller.trunk ?? ""]?.passesCallerId == true { Task { await session.nameCaller() } }
    }

    /// Ends a browser's connection. Its call waits briefly for a new one.
    func drop(browser channel: String) async {
        guard let gone = browsers.remove(channel) else { return }
        await session(ofChannel: channel)?.lose(browser: channel)
        Task { await browsers.relay.disconnect(channel) }
        if let user = gone.user { refreshPhone(of: user) }
    }

    func hasPhone(_ user: String) -> Bool { browsers.channel(of: user) != nil || plans.latest.phone(of: user) != nil }
}

extension Principal {
    var dialingDivisions: [String] { seesAllDivisions ? ["*"] : divisions }
}
