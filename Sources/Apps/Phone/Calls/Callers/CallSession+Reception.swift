import CallControl
import FlowEngine
import FlowRuns
import JSONDocuments
import TandemSDK
import PhoneSetup

/// The start of a call, before its conversation: the service line's hours, the greeting, consent to recording, and the menu.
extension CallSession {
    private static let menuAttempts = 3
    /// The transfers from one of the centre's closed lines to another.
    private static let hopLimit = 3
    private static let answerSeconds = 5

    /// Returns the task that follows; nil once the call has a conversation or a guest.
    func receive(on line: CallerLine, hops: Int = 0) async throws -> CallState.CallerTask? {
        guard state.conversation == nil, state.guest?.isUp != true else { return nil }
        guard let number = exchange.plans.latest.numbers[state.ownNumber ?? ""] else {
            return .farewell(CallStep.apology)
        }
        guard number.isRouted else { return try await attend(to: number, on: line, hops: hops) }
        var body = JSONValue.fields([
            "queue": number.queue.map(JSONValue.text), "serviceLine": number.serviceLine.map(JSONValue.text),
        ])
        var (menu, isOpen): (JSONValue?, Bool) = (nil, true)
        if let serviceLine = number.serviceLine {
            let reception = try await exchange.cluster.json("service-lines/\(serviceLine)/evaluate", posting: [:])
            if let action = reception["action"] {
                let greeting = reception["state"] == "emergency" ? number.emergencyGreeting : number.closedGreeting
                let isFinal = action["kind"] != "transfer"
                if let text = action["text"]?.text ?? greeting ?? (isFinal ? "We are closed at the moment." : nil) {
                    await line.say(text)
                }
                try await line.finishSpeaking()
                if hops < Self.hopLimit,
                    case .routed(let other) = exchange.plans.latest.destination(
                        of: action["number"]?.text ?? "", from: nil)
                {
                    state.ownNumber = other.number
                    stored.speech.division = other.division
                    return try await receive(on: line, hops: hops + 1)
                }
                guard action["kind"] == "transfer", action["queue"] != nil else {
                    return try await turnAway(by: action, from: serviceLine, on: line)
                }
                isOpen = false
            } else if number.flow == nil {
                menu = try await exchange.cluster.json("service-lines/\(serviceLine)")["menu"]
            }
        }
        if isOpen, let greeting = number.greeting { await line.say(greeting) }
        state.recording = try await consent(to: number.recording, on: line)
        if let menu, let keys = try await choose(in: menu, on: line) {
            body = body.setting("menuKeys", to: .text(keys))
        }
        if isOpen, let flow = number.flow, (try? await exchange.flows.usableProgram(flow, for: number.division)) != nil
        {
            stored.flow = flow
            body = body.setting("lease", to: try JSONParser.parse(TandemJSON.encode(FlowChannel.lease)))
        } else {
            try await line.finishSpeaking()
        }
        stored.pendingRequest =
            origin(body, phone: state.customer.number).setting("mediaType", to: "voice").setting(
                "externalId", to: .text(stored.record.id)
            ).encoded
        try await createConversation()
        return nil
    }

    /// Serves the caller of an attendant, or of an unassigned number.
    private func attend(to number: AssignedNumber, on line: CallerLine, hops: Int) async throws -> CallState.CallerTask?
    {
        guard let attendant = exchange.plans.latest.attendants[number.attendant ?? ""] else {
            return .farewell(number.unassignedMessage ?? CallStep.apology)
        }
        guard state.guest == nil else { return nil }
        if let greeting = number.greeting { await line.say(greeting) }
        let destination = try await exchange.plans.latest.destination(of: ask(attendant, on: line), from: divisions)
        try await line.finishSpeaking()
        if case .routed(let other) = destination, hops < Self.hopLimit {
            state.ownNumber = other.number
            stored.speech.division = other.division
            return try await receive(on: line, hops: hops + 1)
        }
        guard let guest = guest(for: destination, hasFallback: true) else { return .farewell(CallStep.apology) }
        state.parties[.guest] = guest
        state.guestRole = .destination
        return nil
    }

    /// The fields that identify the call and its caller to the cluster.
    func origin(_ body: JSONValue, phone: String?) -> JSONValue {
        let attributes = JSONValue.fields([
            "dialledNumber": state.ownNumber.map(JSONValue.text),
            "callerNumber": state.customer.number.map(JSONValue.text),
        ])
        return body.setting("attributes", to: body["attributes"] ?? attributes)
            .setting("customer", to: phone.flatMap { $0.hasPrefix("+") ? ["phone": .text($0)] : nil })
    }

    /// Sends the pending request, which its `externalId` makes safe to repeat. A hang-up does not cancel it, so that its
    /// conversation is known and gets abandoned.
    func createConversation() async throws {
        guard let request = stored.pendingRequest else { return }
        save()
        try await Task {
            do {
                state.conversation = try await exchange.cluster.json(
                    "conversations", posting: JSONParser.parse(request))["id"]?.text
            } catch let error as TandemError where (400..<429).contains(error.status ?? 500) {
                stored.pendingRequest = nil
                throw error
            }
            stored.pendingRequest = nil
            if state.task == .reception || state.task == .screening { state.task = nil }
            wake(rereading: true)
        }.value
    }
    private func turnAway(
        by action: JSONValue, from serviceLine: String, on line: CallerLine
    ) async throws -> CallState.CallerTask? {
        // The cluster refuses this, and counts the caller as turned away.
        let refused: JSONValue = ["mediaType": "voice", "serviceLine": .text(serviceLine)]
        if let opened = try? await exchange.cluster.json("conversations", posting: refused, key: id)["id"]?.text {
            try await exchange.cluster.abandonConversation(opened)
        }
        if let number = action["number"]?.text {
            return try await forward(to: number, on: line) == nil ? nil : .farewell(CallStep.apology)
        }
        guard action["kind"] == "callback" else {
            return .farewell(action["text"] == nil ? "Goodbye." : nil)
        }
        await line.say("If you would like us to call you back, press 1.")
        guard try await line.keys(upTo: 1, seconds: Self.answerSeconds) == "1",
            let number = try await callbackNumber(on: line)
        else { return .farewell("Goodbye.") }
        let callback: JSONValue = ["serviceLine": .text(serviceLine), "number": .text(number), "externalId": .text(id)]
        return .farewell(
            try await bookCallback(callback, to: number) == nil
                ? CallStep.apology : CallStep.callbackPromise)
    }

    /// The notice cannot be skipped, and silence is no consent.
    private func consent(
        to recording: AssignedNumber.Recording, on line: CallerLine
    ) async throws -> CallState.Recording {
        switch recording {
        case .off: return .off
        case .announce: return try await line.announce(Self.recordingNotice) ? .on : .off
        case .ask:
            await line.say("May we record this call? To agree, press 1. Otherwise press 2.")
            return try await line.keys(upTo: 1, seconds: Self.answerSeconds) == "1" ? .on : .refused
        }
    }

    /// Returns the chosen keys; nil if the caller does not reach a final option, and so goes to the line's own queue.
    private func choose(in menu: JSONValue, on line: CallerLine) async throws -> String? {
        let options = (menu["options"]?.list ?? []).map {
            (key: $0["digit"]?.text ?? "\($0["digit"]?.integer ?? 0)", option: $0)
        }
        for _ in 0..<Self.menuAttempts {
            await line.say(
                options.map { "For \($0.option["name"]?.text ?? ""), press \($0.key)." }.joined(separator: " "))
            guard let key = try await line.keys(upTo: 1, seconds: Self.answerSeconds) else { continue }
            if let chosen = options.first(where: { $0.key == key }) {
                guard let next = chosen.option["menu"] else { return key }
                return try await choose(in: next, on: line).map { key + $0 }
            }
            await line.say("That is not one of the options.")
        }
        return nil
    }
}
