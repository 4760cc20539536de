import BusinessHours
import CallControl
import FlowEngine
import FlowRuns
import Languages
import Localization
import PhoneSetup
import TandemSDK

/// The start of a call: the service line's hours, the greeting, consent to recording, and the menu.
struct CallerReception {
    private static let menuAttempts = 3
    /// The transfers from one of the centre's closed lines to another.
    private static let hopLimit = 3
    private static let answerSeconds = 5

    let line: CallerLine

    /// Returns the task that follows; nil once the call has a conversation or a guest.
    func receive(hops: Int = 0, in session: isolated CallSession) async throws -> CallState.CallerTask? {
        guard session.state.conversation == nil, session.state.guest?.isUp != true else { return nil }
        guard let number = session.exchange.plans.latest.numbers[session.state.ownNumber ?? ""] else {
            return .farewell(saying: SpokenText.apology)
        }
        guard number.isRouted else { return try await attend(to: number, hops: hops, in: session) }
        var request = NewConversation(mediaType: "voice", queue: number.queue, serviceLine: number.serviceLine)
        var menu: ServiceLine.Menu?
        var isOpen = true
        let hours = BusinessHours(session.exchange.cluster)
        if let verdict = try await hours.verdict(of: number.serviceLine, inherits: number.alwaysOpen != true) {
            let reception = verdict.reception
            if let action = reception.action {
                let greeting = reception.stateValue == .emergency ? number.emergencyGreeting : number.closedGreeting
                if let text = action.text ?? greeting {
                    await line.say(text, number.translations)
                } else if action.kind != "transfer" {
                    await line.say(SpokenText.closed)
                }
                try await line.finishSpeaking()
                if hops < Self.hopLimit,
                    case .routed(let other) = session.exchange.plans.latest.destination(
                        of: action.number ?? "", from: nil)
                {
                    session.state.ownNumber = other.number
                    session.stored.speech.move(to: other)
                    return try await receive(hops: hops + 1, in: session)
                }
                let queue = try await queue(of: number, closedBy: verdict.line, session.exchange.cluster)
                request = NewConversation(mediaType: "voice", queue: queue, serviceLine: verdict.line)
                guard action.kind == "transfer", action.queue != nil else {
                    return try await turnAway(request, by: action, in: session)
                }
                isOpen = false
            } else if number.flow == nil, let serviceLine = number.serviceLine {
                menu = try await session.exchange.cluster.serviceLine(serviceLine).menu
            }
        }
        if isOpen, let greeting = number.greeting { await line.say(greeting, number.translations) }
        if session.state.recording != .refused { session.state.recording = try await consent(to: number.recording) }
        if let menu { request.menuKeys = try await choose(in: menu, number.translations) }
        if isOpen, let flow = number.flow,
            (try? await session.exchange.flows.usableProgram(flow, for: number.division)) != nil
        {
            session.stored.flow = flow
            request.lease = FlowChannel.lease
        } else {
            try await line.finishSpeaking()
        }
        request.attributes = session.state.numberAttributes.merging(session.state.consentAttributes) { $1 }
            .merging(session.stored.speech.attributes) { $1 }
        if request.lease == nil, let skill = try await CallerSkill.skill(line: request.serviceLine, in: session) {
            request.skills = [SkillRequest(skill)]
            request.attributes?[LanguageRouting.attribute] = skill
        }
        request.customer = .init(international: session.state.customer.number)
        request.externalId = session.stored.record.id
        try await ClusterReports.createConversation(request, in: session)
        return nil
    }

    /// Serves the caller of an attendant, or of an unassigned number.
    private func attend(
        to number: AssignedNumber, hops: Int, in session: isolated CallSession
    ) async throws -> CallState.CallerTask? {
        guard let attendant = session.exchange.plans.latest.attendants[number.attendant ?? ""] else {
            guard let message = number.unassignedMessage else { return .farewell(saying: SpokenText.apology) }
            await line.say(message, number.translations)
            try await line.finishSpeaking()
            return .farewell(nil)
        }
        guard session.state.guest == nil else { return nil }
        if let greeting = number.greeting { await line.say(greeting, number.translations) }
        let destination = try await session.exchange.plans.latest.destination(
            of: CallerAttendant(line: line).ask(attendant, in: session), from: session.divisions)
        try await line.finishSpeaking()
        if case .routed(let other) = destination, hops < Self.hopLimit {
            session.state.ownNumber = other.number
            session.stored.speech.move(to: other)
            return try await receive(hops: hops + 1, in: session)
        }
        guard let guest = CallGuests.guest(for: destination, hasFallback: true, in: session) else {
            return .farewell(saying: SpokenText.apology)
        }
        session.state.parties[.guest] = guest
        session.state.guestRole = .destination
        return nil
    }

    /// Returns the number's queue if the closed line has none. That queue counts the caller and takes a callback.
    private nonisolated(nonsending) func queue(
        of number: AssignedNumber, closedBy closed: String, _ cluster: TandemClient
    ) async throws -> String? {
        guard closed == BusinessHours.organization, try await cluster.serviceLine(closed).queue.isEmpty else {
            return nil
        }
        guard let own = number.serviceLine else { return number.queue }
        return try await cluster.serviceLine(own).queue
    }

    private func turnAway(
        _ refused: NewConversation, by action: Reception.Action, in session: isolated CallSession
    ) async throws -> CallState.CallerTask? {
        // The cluster refuses this, and counts the caller as turned away.
        if let opened = try? await session.exchange.cluster.createConversation(refused, key: session.id) {
            try await session.exchange.cluster.abandonConversation(opened.id)
        }
        if let number = action.number {
            return try await CallGuests.forward(to: number, on: line, in: session) == nil
                ? nil : .farewell(saying: SpokenText.apology)
        }
        guard action.kind == "callback" else {
            return .farewell(action.text == nil ? SpokenText.goodbye.english : nil)
        }
        await line.say(SpokenText.closedCallbackOffer)
        guard try await line.keys(upTo: 1, seconds: Self.answerSeconds) == "1",
            let number = try await CallbackBooking(line: line).askNumber(in: session)
        else { return .farewell(saying: SpokenText.goodbye) }
        var callback = NewCallback(number: number, queue: refused.queue, serviceLine: refused.serviceLine)
        callback.externalId = session.id
        return .farewell(
            saying: try await CallbackBooking.book(callback, in: session) == nil
                ? SpokenText.apology : SpokenText.callbackPromise)
    }

    /// The notice cannot be skipped, and silence is no consent.
    private nonisolated(nonsending) func consent(
        to recording: AssignedNumber.Recording
    ) async throws -> CallState.Recording {
        switch recording {
        case .off: return .off
        case .announce: return try await line.announce(SpokenText.recordingNotice) ? .on : .off
        case .ask:
            // A key that was pressed before the end of the question is no consent.
            try await line.finishSpeaking()
            await line.say(SpokenText.recordingQuestion)
            try await line.finishSentence()
            await line.clearKeys()
            return try await line.keys(upTo: 1, seconds: Self.answerSeconds) == "1" ? .on : .refused
        }
    }

    /// Returns the chosen keys; nil if the caller does not reach a final option, and so goes to the line's own queue.
    private nonisolated(nonsending) func choose(
        in menu: ServiceLine.Menu, _ translations: Translations?
    ) async throws -> String? {
        let offers = menu.options.map {
            SpokenMessage(option: translations.text($0.name, in: line.speech.spoken), key: $0.digit)
        }
        for _ in 0..<Self.menuAttempts {
            await line.say(SpokenMessage(joining: offers))
            guard let key = try await line.keys(upTo: 1, seconds: Self.answerSeconds) else { continue }
            if let chosen = menu.options.first(where: { "\($0.digit)" == key }) {
                guard let next = chosen.menu else { return key }
                return try await choose(in: next, translations).map { key + $0 }
            }
            await line.say(SpokenText.unknownOption)
        }
        return nil
    }
}
