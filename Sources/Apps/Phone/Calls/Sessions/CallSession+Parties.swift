import AppCore
import Asterisk
import CallControl
import Foundation
import JSONDocuments
import PhoneSetup

/// Rings phones, and follows what they do.
extension CallSession {
    /// A user's browser gets this long to connect, and this long to come back after a reload.
    private static let browserWait: TimeInterval = 6
    private static let reloadWait: TimeInterval = 15
    private static let ringSeconds = 45
    /// A trunk that does not respond is given up a little before this.
    private static let trunkWait: TimeInterval = 9
    /// An agent who has accepted in the desktop gets this long to pick up the desk phone.
    private static let pickUpSeconds: TimeInterval = 20
    /// A callback waits this long for its customer's earlier call to end.
    private static let hangUpWait: TimeInterval = 15

    func handle(_ event: JSONValue, of channel: String) async {
        guard let seat = state.seat(ofChannel: channel), let party = state.parties[seat] else { return }
        switch event["type"]?.text {
        case "StasisStart" where event["args"]?.list?.first == "heard":
            isInDialPlan = false
            heard = event["args"]?.list?.dropFirst().compactMap(\.text) ?? []
            changes.notify()
        case "StasisStart" where !party.isUp: answered(seat)
        case "StasisEnd", "ChannelDestroyed":
            guard party.phase == .ringing, channel.hasPrefix(id) else {
                return state.parties[seat]?.enter(.gone, now: now) ?? ()
            }
            let status = Int(event["tech_cause"]?.integer ?? 0)
            var failure = Party.Failure(status: status)
            // A campaign's call that may have rung is not repeated on another trunk.
            if failure == nil, seat == .customer, stored.campaign != nil, now > party.since + Self.trunkWait {
                failure = status == 408 ? .noAnswer : .failed
            }
            if let failure {
                state.parties[seat]?.enter(.gone, because: failure, now: now)
            } else {
                retry(seat)
            }
        case "ChannelDtmfReceived" where seat == .customer: await line?.press(event["digit"]?.text ?? "")
        case "PlaybackFinished":
            await line?.didFinish(
                event["playback"]?["id"]?.text ?? "", isFailure: event["playback"]?["state"] == "failed")
        case "ChannelHold" where state.conversation == nil && state.holder == nil && !state.isGuestAside:
            state.holder = seat
        case "ChannelUnhold" where state.holder == seat: state.holder = nil
        case "ChannelHold", "ChannelUnhold":
            guard case .agent(let agent) = seat, agent == routing?.owner else { return }
            // In order, and whatever the last known state is. The cluster refuses a command that does not apply.
            holdKey = Task { [earlier = holdKey] in
                await earlier?.value
                try? await command(event["type"] == "ChannelHold" ? "hold" : "resume", by: agent)
            }
        default: break
        }
    }

    func lose(browser channel: String) {
        guard let seat = state.seat(ofChannel: channel), var party = state.parties[seat] else { return }
        party.channel = nil
        party.enter(party.user == nil ? .gone : .new, now: now)
        state.parties[seat] = party
    }

    func answered(_ seat: Seat) {
        state.parties[seat]?.enter(.up, now: now)
        guard seat == .customer, state.conversation != nil, state.recording == .on, state.direction != .inbound else {
            return
        }
        state.task = .notice
    }

    /// Adds and removes agents as the layout says, and calls every party that is due.
    func connectParties() async throws {
        guard state.customer.isLive else { return }
        let wanted = layout.agents
        for case .agent(let agent) in state.parties.keys where wanted[agent] == nil {
            remove(.agent(agent))
            pickUpDeadlines[agent] = nil
        }
        for (agent, need) in wanted {
            // An offer can ring for longer than one call to the phone does.
            if need == .ring, state.parties[.agent(agent)]?.failure == .noAnswer { remove(.agent(agent)) }
            let party = state.parties[.agent(agent)]
            let ringsDesk = exchange.browsers.channel(of: agent) == nil && exchange.plans.latest.phone(of: agent) != nil
            // A browser answers a campaign's call by itself.
            let answers = stored.campaign?.deadline != nil && exchange.browsers.channel(of: agent) != nil
            if party == nil, need == .join || ringsDesk || answers {
                state.parties[.agent(agent)] = Party(user: agent, now: now)
            }
            guard let party, party.phase == .ringing else { continue }
            if need == .ring { pickUpDeadlines[agent] = now + Self.pickUpSeconds }
            if now > pickUpDeadlines[agent] ?? party.since + Self.pickUpSeconds {
                state.parties[.agent(agent)]?.enter(.gone, because: .noAnswer, now: now)
            }
        }
        for seat in state.parties.keys { try await connect(seat) }
        try await answerCaller()
    }

    /// A caller is answered for a flow or a queue at once, and otherwise when the called party is.
    private func answerCaller() async throws {
        guard state.customer.phase == .ringing, let channel = state.customer.channel, !channel.hasPrefix(id) else {
            return
        }
        guard state.direction == .inbound || state.task != nil || state.guest?.isUp == true else {
            if state.guest?.phase == .ringing, !isRingingBack {
                isRingingBack = true
                try await exchange.ari.sendIfPresent("POST", "channels/\(channel)/ring")
            }
            return
        }
        try await exchange.ari.sendIfPresent("POST", "channels/\(channel)/answer")
        state.parties[.customer]?.enter(.up, now: now)
    }

    private func connect(_ seat: Seat) async throws {
        guard let party = state.parties[seat], party.hunt == nil else { return }
        let age = now.timeIntervalSince(party.since)
        // Asterisk ends its own calls a little earlier, unless it never got the command.
        if party.phase == .ringing, age > Double(ringSeconds(of: seat) + (party.channel == nil ? 0 : 5)),
            party.channel?.hasPrefix(id) != false
        {
            state.parties[seat]?.enter(.gone, because: .noAnswer, now: now)
        }
        guard party.phase == .new else { return }
        // Nobody is called before the user who calls is on the line.
        let isCallerWaiting = state.customer.isUp || state.customer.channel?.hasPrefix(id) == false
        if isCalled(seat), !isCallerWaiting, !party.wasUp { return }
        if seat == .customer, state.conversation != nil, !party.wasUp {
            guard let owner = routing?.owner, state.parties[.agent(owner)]?.isUp == true else { return }
            let isOnLine = exchange.directory.withLock { $0.numbers.values.contains(party.number ?? "") }
            if isOnLine, state.direction == .callback, age < Self.hangUpWait { return }
        }
        if seat == .customer, await !clearCampaignCall() { return }
        guard let user = party.user else { return try await dialOutside(seat) }
        let isCalled = !party.wasUp && (isCalled(seat) || (seat == .customer && state.conversation != nil))
        if let channel = exchange.browsers.channel(of: user) {
            if isCalled {
                let isBusy = exchange.browsers.isBusy(channel)
                return state.parties[seat]?.enter(isBusy ? .gone : .ringing, because: isBusy ? .busy : nil, now: now)
                    ?? ()
            }
            if attach(channel, to: seat) { return }
        } else if let phone = exchange.plans.latest.phone(of: user), !party.wasUp {
            return try await originate("PJSIP/\(phone)", for: seat, callerID: shownNumber(to: seat), trunk: nil)
        }
        if isCalled || age > (party.wasUp ? Self.reloadWait : Self.browserWait) {
            state.parties[seat]?.enter(.gone, because: .failed, now: now)
        }
    }

    func isCalled(_ seat: Seat) -> Bool { seat == .guest || state.candidates.contains(seat) }

    private func ringSeconds(of seat: Seat) -> Int {
        (seat == .customer
            ? stored.campaign?.ringSeconds : state.candidates.contains(seat) ? state.guest?.hunt?.seconds : nil)
            ?? Self.ringSeconds
    }

    /// The number of the party whom this one is to talk with. In a call without a conversation, a consulted party sees the user's.
    private func shownNumber(to seat: Seat) -> String? {
        let inviter =
            state.conversation == nil && state.guestRole == .consult ? state.inviter.flatMap(state.seat(ofUser:)) : nil
        return state.parties[seat == .customer ? .guest : inviter ?? .customer]?.number
    }
    /// Returns false if another call uses the browser.
    func attach(_ channel: String, to seat: Seat) -> Bool {
        guard exchange.browsers.claim(channel, for: id) else { return false }
        leaving.removeAll { $0 == channel }
        state.parties[seat]?.channel = channel
        state.parties[seat]?.enter(.up, now: now)
        return true
    }

    private func dialOutside(_ seat: Seat) async throws {
        guard let party = state.parties[seat], let number = party.number, let name = party.trunks.first else {
            return state.parties[seat]?.enter(.gone, because: .failed, now: now) ?? ()
        }
        if isCalled(seat), state.customer.trunk != nil, !exchange.mayForward(state, to: number) {
            return state.parties[seat]?.enter(.gone, because: .busy, now: now) ?? ()
        }
        state.parties[seat]?.trunks.removeFirst()
        guard let trunk = exchange.plans.latest.trunks[name] else { return }
        var callerID = state.ownNumber.flatMap { $0.hasPrefix("+") ? $0 : nil } ?? trunk.callerId
        if trunk.passesCallerId, seat != .customer { callerID = shownNumber(to: seat) ?? callerID }
        if let name = stored.campaign?.callerName { callerID = callerID.map { "\"\(name)\" <\($0)>" } }
        try await originate(trunk.dialString(name, number: number), for: seat, callerID: callerID, trunk: name)
    }

    private func originate(_ endpoint: String, for seat: Seat, callerID: String?, trunk: String?) async throws {
        stored.serial += 1
        // Asterisk refuses an id that is the start of another.
        let channel = "\(id).\(stored.serial).leg"
        guard trunk.map({ exchange.occupy($0, with: channel) }) != false else { return }
        state.parties[seat]?.channel = channel
        state.parties[seat]?.trunk = trunk
        state.parties[seat]?.enter(.ringing, now: now)
        if seat == .customer { stored.campaign?.progress.legs += 1 }
        save()
        var query = ["endpoint": endpoint, "app": ARIClient.application, "timeout": "\(ringSeconds(of: seat))"]
        query["callerId"] = callerID
        do {
            // Desk phones that allow it answer a campaign's call by themselves.
            let answers = seat != .customer && trunk == nil && stored.campaign?.deadline != nil
            let body: JSONValue? =
                answers ? ["variables": ["PJSIP_HEADER(add,Call-Info)": "<sip:tandem>;answer-after=0"]] : nil
            try await exchange.ari.send("POST", "channels/\(channel)", query, body: body)
        } catch let refusal as ARIClient.Refusal {
            // 500 means that the peer is offline.
            if refusal.status != 500 { exchange.report("a call could not be placed", refusal) }
            if seat == .customer { stored.campaign?.progress.legs -= 1 }
            exchange.vacate(channel)
            retry(seat)
        }
    }

    /// Tries the next trunk, if there is one.
    private func retry(_ seat: Seat) {
        let hasNext = state.parties[seat]?.trunks.isEmpty == false
        state.parties[seat]?.channel = nil
        state.parties[seat]?.enter(hasNext ? .new : .gone, because: hasNext ? nil : .failed, now: now)
    }
}
