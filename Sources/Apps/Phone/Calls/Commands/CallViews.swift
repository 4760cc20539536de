import CallControl
import PhoneSetup
import TandemSDK

/// Shows a call to its users.
final class CallViews {
    private var shown: [String: PhoneCall] = [:]

    func view(for user: String, in session: isolated CallSession) -> PhoneCall? {
        guard !session.isOver, let seat = session.state.seat(ofUser: user), let own = session.state.parties[seat],
            session.state.customer.isLive
        else {
            return nil
        }
        let layout = session.layout
        let isAgent = seat == .agent(user)
        guard !isAgent || layout.agents[user] == .join, own.phase != .new || !session.state.isCalled(seat) || own.wasUp
        else {
            return nil
        }
        let isInviter = !isAgent && session.state.inviter == user && !session.state.members.isEmpty
        let inviter =
            session.state.isCalled(seat) && session.state.isGuestAside && session.state.conversation == nil
            ? session.state.inviter.flatMap(session.state.seat(ofUser:)) : nil
        // While a user consults, the other party is the one who waits.
        let other = session.state.parties[
            inviter ?? (seat != .customer ? .customer : isInviter ? session.state.members[0] : .guest)]
        var phase = PhoneCall.State.connected
        if !own.isUp {
            phase = own.phase == .ringing && own.channel == nil ? .incoming : .connecting
        } else if layout.listeners[user] != nil {
            phase = .listening
        } else if other?.isUp == false && seat != .guest || (isAgent && session.state.task == .notice) {
            phase = .ringing
        } else if isAgent, layout.phase == .secure {
            phase = .secure
        } else if isAgent
            ? session.routing?.isHeld == true
            : session.state.holder == seat || (isInviter && session.state.isGuestAside)
        {
            phase = .held
        }
        let guest =
            isAgent || isInviter
            ? session.state.guest.map {
                PhoneCall.PhoneGuest(
                    number: $0.shownNumber, name: $0.name, role: session.state.guestRole, isAnswered: $0.isUp)
            } : nil
        let others =
            session.state.members.isEmpty
            ? []
            : layout.main.contains(seat)
                ? ([.customer] + session.state.members + [.guest]).filter { $0 != seat && layout.main.contains($0) }
                : []
        let transcribes =
            isAgent && session.queueSettings?.transcriptionProvider != nil
            && [.on, .off].contains(session.state.recording)
        return PhoneCall(
            id: session.id, conversation: isAgent ? session.state.conversation : nil, state: phase,
            isDirect: session.state.conversation == nil,
            number: other == nil ? session.state.ownNumber : other?.shownNumber,
            name: other?.name, since: own.since, isMuted: own.isMuted,
            recording: session.state.conversation != nil
                ? session.state.recording : session.state.recorder == nil ? .off : .on,
            isRecorder: session.state.recorder == user,
            parties: others.compactMap { session.state.parties[$0] }.map {
                .init(number: $0.shownNumber, name: $0.name)
            },
            transcription: transcribes ? (session.transcriber.hasFailed ? .failed : .on) : .off, guest: guest,
            secureStage: phase == .secure ? session.dialogue.secureStage : nil,
            hasSecureFlows: user == layout.owner && session.queueSettings?.secureFlows.isEmpty == false,
            attributes: isAgent ? session.stored.record.attributes : [:])
    }

    /// Tells the users whose view of the call has changed.
    func publish(in session: isolated CallSession) {
        var views: [String: PhoneCall] = [:]
        for user in session.state.parties.values.compactMap(\.user) { views[user] = view(for: user, in: session) }
        for user in Set(views.keys).union(shown.keys) where views[user] != shown[user] {
            session.exchange.refreshPhone(of: user)
        }
        shown = views
    }
}
