import AppCore
import CallControl
import FlowEngine
import JSONDocuments
import Payments
import Recordings
import TandemSDK

/// A user's view of a call, and the user's commands.
extension CallSession {
    func view(for user: String) -> PhoneCall? {
        guard !isOver, let seat = state.seat(ofUser: user), let own = state.parties[seat], state.customer.isLive else {
            return nil
        }
        let (layout, isAgent) = (layout, seat == .agent(user))
        guard !isAgent || layout.agents[user] == .join, own.phase != .new || !isCalled(seat) || own.wasUp else {
            return nil
        }
        let isInviter = !isAgent && state.inviter == user && !state.members.isEmpty
        let inviter =
            isCalled(seat) && state.isGuestAside && state.conversation == nil
            ? state.inviter.flatMap(state.seat(ofUser:)) : nil
        // While a user consults, the other party is the one who waits.
        let other = state.parties[inviter ?? (seat != .customer ? .customer : isInviter ? state.members[0] : .guest)]
        var phase = PhoneCall.State.connected
        if !own.isUp {
            phase = own.phase == .ringing && own.channel == nil ? .incoming : .connecting
        } else if layout.listeners[user] != nil {
            phase = .listening
        } else if other?.isUp == false && seat != .guest || (isAgent && state.task == .notice) {
            phase = .ringing
        } else if isAgent, layout.phase == .secure {
            phase = .secure
        } else if isAgent ? routing?.isHeld == true : state.holder == seat || (isInviter && state.isGuestAside) {
            phase = .held
        }
        let guest =
            isAgent || isInviter
            ? state.guest.map {
                PhoneCall.PhoneGuest(number: $0.shownNumber, name: $0.name, role: state.guestRole, isAnswered: $0.isUp)
            } : nil
        let others =
            state.members.isEmpty
            ? []
            : layout.main.contains(seat)
                ? ([.customer] + state.members + [.guest]).filter { $0 != seat && layout.main.contains($0) } : []
        let transcribes =
            isAgent && queueSettings?.transcriptionProvider != nil && [.on, .off].contains(state.recording)
        return PhoneCall(
            id: id, conversation: isAgent ? state.conversation : nil, state: phase, isDirect: state.conversation == nil,
            number: other == nil ? state.ownNumber : other?.shownNumber,
            name: other?.name, since: own.since, isMuted: own.isMuted,
            recording: state.conversation != nil ? state.recording : state.recorder == nil ? .off : .on,
            isRecorder: state.recorder == user,
            parties: others.compactMap { state.parties[$0] }.map { .init(number: $0.shownNumber, name: $0.name) },
            transcription: transcribes ? (hasTranscriptionFailed ? .failed : .on) : .off, guest: guest,
            secureStage: phase == .secure ? secureStage : nil,
            hasSecureFlows: user == layout.owner && queueSettings?.secureFlows.isEmpty == false,
            attributes: isAgent ? stored.record.attributes : [:])
    }

    func secureFlows(for user: String) async throws -> [PhoneCall.SecureFlowChoice] {
        try requireOwner(user)
        var choices: [PhoneCall.SecureFlowChoice] = []
        for id in queueSettings?.secureFlows ?? [] {
            guard let flow = try await exchange.flows.program(id, for: conversation?.division)?.flow else { continue }
            choices.append(.init(id: id, name: flow.name, inputs: flow.inputs))
        }
        return choices
    }

    /// - Parameter user: nil for a visitor of the demo shop, who is the customer.
    func perform(_ command: CallCommand, by user: String?) async throws {
        guard let seat = user.map(state.seat(ofUser:)) ?? .customer, !isOver else {
            throw Problem.notFound("call '\(id)' of yours")
        }
        switch command.action {
        case .answer:
            guard let user, state.parties[seat]?.phase == .ringing, state.parties[seat]?.channel == nil else { return }
            guard let channel = exchange.browsers.channel(of: user), attach(channel, to: seat) else {
                throw Problem.conflict("Your browser phone is off, or on another call.")
            }
        case .hangUp:
            let isRejected = state.parties[seat]?.phase == .ringing && state.parties[seat]?.channel == nil
            if let channel = state.parties[seat]?.channel { leaving.append(channel) }
            state.parties[seat]?.wasUp = !isRejected
            state.parties[seat]?.enter(.gone, because: isRejected ? .busy : nil, now: now)
        case .mute, .unmute: state.parties[seat]?.isMuted = command.action == .mute
        case .keys: try await send(keys: command.keys ?? "", from: seat)
        case .hold, .resume:
            if case .agent(let agent) = seat { return try await self.command(command.action.rawValue, by: agent) }
            guard state.conversation == nil, state.holder ?? seat == seat, !state.isGuestAside else {
                throw Problem.conflict("The call cannot be held now.")
            }
            state.holder = command.action == .hold ? seat : nil
        case .startRecording, .stopRecording: try await record(command.action == .startRecording, by: user ?? "")
        case _ where state.conversation == nil: try await performWithoutConversation(command, by: user ?? "")
        default:
            try await reread()
            try await performAsOwner(command, try requireOwner(user))
        }
    }

    /// Nil for a call that is not recorded, and has nothing to hide.
    var isRecordingSuspended: Bool? {
        layout.phase == .secure ? true : state.recording == .off ? nil : state.recording != .on
    }

    func pauseRecording(_ pauses: Bool, byAgent: Bool, requiresRecording: Bool) throws {
        guard !byAgent || !pauses || queueSettings?.agentsMayPause != false else {
            throw Problem.forbidden("Agents may not pause recordings in this queue.")
        }
        if [.on, .paused].contains(state.recording) {
            state.recording = pauses ? .paused : .on
        } else if requiresRecording {
            throw Problem.conflict("The call is not recorded.")
        }
    }

    @discardableResult
    private func requireOwner(_ user: String?) throws -> String {
        guard let user, user == layout.owner else { throw Problem.forbidden("Only the call's agent can do this.") }
        return user
    }

    private func performAsOwner(_ command: CallCommand, _ agent: String) async throws {
        switch command.action {
        case .pauseRecording, .resumeRecording:
            let pauses = command.action == .pauseRecording
            try pauseRecording(pauses, byAgent: true, requiresRecording: true)
            guard let conversation else { break }
            // The pause must hold while the database is down.
            try? await RecordingAudit(exchange.services).record(
                pauses ? .pause : .resume, of: conversation.id, in: conversation.division, by: agent,
                in: exchange.services.database)
        case .transfer, .consult:
            try await invite(command.number ?? "", as: command.action == .transfer ? .transfer : .consult, by: agent)
        case .conference, .completeTransfer:
            guard state.guest?.isUp == true else { throw Problem.conflict("No consulted number has answered.") }
            if command.action == .completeTransfer { try await requireTransferable(state.guest) }
            if command.action == .conference, routing?.isHeld == true { try await self.command("resume", by: agent) }
            state.guestRole = command.action == .conference ? .conference : .transfer
        case .dropGuest: state.parties[.guest]?.enter(.gone, now: now)
        case .startSecureFlow:
            guard let flow = try await secureFlows(for: agent).first(where: { $0.id == command.flow }) else {
                throw Problem.invalid("/flow", "is not one of the queue's published secure flows")
            }
            if let unknown = command.inputs?.keys.first(where: { !flow.inputs.contains($0) }) {
                throw Problem.invalid("/inputs/\(unknown.pointerEscaped)", "is not an input of the flow")
            }
            guard layout.main == [.customer, .agent(agent)], state.guest == nil else {
                throw Problem.conflict("You must be talking with the customer alone.")
            }
            state.task = .secureFlow(
                id: flow.id, inputs: command.inputs ?? [:], agent: agent, key: "p-" + Signer.randomID())
        case .cancelSecureFlow:
            guard secureStage != PaymentSession.charging else {
                throw Problem.conflict("The card is being charged. Wait for the result.")
            }
            if case .secureFlow = state.task { state.task = .secureStop }
        default: break
        }
    }

    /// A browser's keys go to the flow that it has called, or to the party that it talks with.
    private func send(keys: String, from seat: Seat) async throws {
        if seat == .customer, state.guest == nil { return await line?.press(keys) ?? () }
        let isToGuest = seat != .guest && state.guest?.isUp == true
        guard layout.listeners[state.parties[seat]?.user ?? ""] == nil, state.task == nil,
            let target = state.parties[isToGuest ? .guest : .customer], target.isUp, let channel = target.channel
        else { throw Problem.conflict("Nobody is on the line to receive keys.") }
        try await exchange.ari.sendIfPresent("POST", "channels/\(channel)/dtmf", ["dtmf": keys])
    }

    /// The customer waits on hold, and comes back to the agent if the number does not answer.
    private func invite(_ number: String, as role: CallState.GuestRole, by agent: String) async throws {
        let guest = try await invitee(number, from: divisions)
        if role == .transfer { try await requireTransferable(guest) }
        var isFree: Bool {
            state.guest == nil && state.task == nil && state.customer.isUp
                && layout.agents.count == 1 + layout.listeners.count
        }
        guard isFree else { throw Problem.conflict("You must be alone with the customer.") }
        if routing?.isHeld == false { try await command("hold", by: agent) }
        try await reread()
        guard isFree else { throw Problem.conflict("You must be alone with the customer.") }
        state.parties[.guest] = guest
        state.guestRole = role
        state.inviter = agent
    }

    /// The cluster would refuse the transfer only after the number has answered. A colleague, who has a name, is always allowed.
    private func requireTransferable(_ guest: Party?) async throws {
        guard let guest, guest.user == nil, guest.name == nil, try await !isRecordedAsTransfer(guest) else { return }
        throw Problem.invalid("/number", "is not among the numbers that the queue allows for transfers")
    }

    /// Whether the guest is an outside number that the queue allows.
    func isRecordedAsTransfer(_ guest: Party) async throws -> Bool {
        guard let number = guest.number, guest.user == nil, guest.dialled == nil, let queue = routing?.queue else {
            return false
        }
        let allowed = try await exchange.cluster.json("queues/\(queue)")["callback"]?["allowedNumbers"]?.list ?? []
        return allowed.compactMap(\.text).contains(where: number.hasPrefix)
    }
}
