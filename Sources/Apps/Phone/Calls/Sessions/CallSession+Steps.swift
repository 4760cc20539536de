import AppCore
import CallControl
import JSONDocuments
import TandemSDK
import PhoneSetup

/// Performs each ``CallStep``.
extension CallSession {
    func perform(_ step: CallStep) async throws {
        let path = "conversations/\(state.conversation ?? "")"
        switch step {
        case .close(let cause): try await close(cause: cause)
        case .detach(let task): detach(task)
        case .flowOut(let queue):
            let takesMessages = try await exchange.cluster.json("queues/\(queue)")["overflow"]?["action"] == "message"
            detach(
                takesMessages ? .voicemail(queue: queue) : .farewell("Sorry, nobody can take your call now. Goodbye."))
        case .forward(let number):
            let guest = guest(
                for: try await exchange.plans.current().destination(of: number, from: divisions), hasFallback: true)
            remove(.guest)
            state.parties[.guest] = guest
            state.guestRole = .destination
            detach(guest == nil ? .farewell(CallStep.apology) : nil)
        case .overflow(let number):
            // An attendant's operator can overflow back to the attendant.
            stored.overflows += 1
            guard stored.overflows <= 2, let own = exchange.plans.latest.numbers[number] else {
                return detach(state.guest?.hunt?.mailbox.map { .mailbox(user: $0) } ?? .farewell(CallStep.apology))
            }
            route(to: own)
        case .abandon: try await report("\(path)/abandon")
        case .end: try await report("\(path)/end")
        case .reportAttempt(let outcome):
            try await report("callbacks/\(state.conversation ?? "")/attempts", ["outcome": .text(outcome)])
        case .accept(let agent):
            if try await !answerOffer(of: agent, "accept") {
                // The agent can have accepted in the desktop at the same moment.
                try await reread()
                if routing?.alerted.contains(agent) == true {
                    state.parties[.agent(agent)]?.enter(.gone, because: .failed, now: now)
                }
            }
        case .decline(let agent):
            try await answerOffer(of: agent, "decline")
            state.parties[.agent(agent)]?.failure = .failed
        case .connectFailed(let agent):
            guard try await report("\(path)/connect-failed") else { return }
            remove(.agent(agent))
            exchange.refreshPhone(
                of: agent, notice: "Your phone was not connected, so the call has returned to the queue.")
        case .leave(let method, let rest): try await report("\(path)/\(rest)", method: method)
        case .handOver: try await handOver()
        case .dropGuest: try await dropGuest()
        case .stopSecureFlow: state.task = .secureStop
        }
    }

    /// The divisions whose outbound routes the call may use.
    var divisions: [String] { [conversation?.division ?? stored.speech.division].compactMap(\.self) }

    /// Takes a party out of the call. Its channel is hung up once no bridge has it.
    func remove(_ seat: Seat) {
        if let channel = state.parties.removeValue(forKey: seat)?.channel { leaving.append(channel) }
    }

    /// Sends a command in a user's name, with that user's rights.
    func command(_ name: String, by user: String) async throws {
        guard let conversation = state.conversation else { throw Problem.conflict("The call has no conversation.") }
        _ = try await client(of: user).json("conversations/\(conversation)/\(name)", posting: [:])
        wake(rereading: true)
    }

    private func client(of user: String) async throws -> TandemClient {
        guard let principal = try await exchange.principal(of: user) else {
            throw Problem.forbidden("The user is disabled.")
        }
        return exchange.services.cluster.client(for: principal)
    }

    func detach(_ task: CallState.CallerTask?) {
        if task != nil { remove(.guest) }
        state.conversation = nil
        state.task = task
        state.guestRole = .destination
        state.inviter = nil
    }

    /// Returns false if the conversation has changed, so that the report no longer applies.
    @discardableResult
    func report(
        _ path: String, _ body: JSONValue = [:], method: String = "POST", by client: TandemClient? = nil
    ) async throws -> Bool {
        let response = try await (client ?? exchange.cluster).send(
            method, "\(TandemClient.basePath)/\(path)", body: method == "POST" ? body.encoded : nil,
            headers: [("Idempotency-Key", Signer.randomID())])
        guard response.status < 300 || [404, 409, 410].contains(response.status) else { throw TandemError(response) }
        return response.status < 300
    }

    @discardableResult
    private func answerOffer(of agent: String, _ answer: String) async throws -> Bool {
        let client = try await client(of: agent)
        let offers = try await client.offers(to: agent)
        guard let offer = offers.first(where: { $0.conversation == state.conversation }) else { return false }
        return try await report("offers/\(offer.offerId)/\(answer)", by: client)
    }

    /// Ends the conversation as transferred, and leaves the customer with the guest.
    private func handOver() async throws {
        guard let guest = state.guest, let owner = routing?.owner, let conversation = state.conversation else { return }
        // With this role, the end of the conversation does not end the call, even after a crash.
        state.guestRole = .destination
        save()
        do {
            // The cluster records transfers only to agents and to outside numbers. It can take a while, so this is repeated.
            let (name, body): (String, JSONValue) =
                try await isRecordedAsTransfer(guest)
                ? ("transfer", ["external": .text(guest.number ?? "")]) : ("end", [:])
            _ = try await client(of: owner).json(
                "conversations/\(conversation)/\(name)", posting: body, key: "\(id)-transfer-\(stored.serial)")
        } catch {
            let problem = Problem(error)
            try await reread()
            guard problem.status < 500 else { throw error }
            guard routing?.isEnded == false else { return }
            (state.guestRole, stored.serial) = (.consult, stored.serial + 1)
            if state.parties[.agent(owner)]?.isLive == false { remove(.guest) }
            exchange.refreshPhone(of: owner, notice: "The call was not transferred. \(problem.detail)")
        }
    }

    private func dropGuest() async throws {
        guard let guest = state.guest else { return }
        let inviter = state.inviter.flatMap { $0 == routing?.owner ? $0 : nil }
        if let inviter, routing?.isHeld == true, state.guestRole != .conference {
            try? await command("resume", by: inviter)
        }
        if let inviter, let failure = guest.failure { exchange.refreshPhone(of: inviter, notice: failure.text) }
        remove(.guest)
    }
}
