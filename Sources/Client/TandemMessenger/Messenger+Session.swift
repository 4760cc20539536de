import Foundation

/// The session, the signed-in customer and the device's notifications.
extension Messenger {
    private struct Session: Decodable {
        let token: String
        let id: String?
    }

    private struct Customer: Decodable {
        let session: Session?
    }

    private struct NewSession: Encodable {
        let topic: String?
        let name: String?
        let email: String?
        let attributes: [String: String]
        let timeZone: String
        let identity: String?
        let leavesMessage: Bool?
    }

    /// Vouches for the signed-in customer, whose chat then follows them across devices. Call it at each launch.
    ///
    /// A guest keeps an open chat. Another customer's is removed first, as by ``signOut()``.
    /// - Parameters:
    ///   - user: the app's own id of the customer. It is only compared with the previous one.
    ///   - identity: fetches a new signed identity from the app's server. It runs again whenever one has expired.
    public func signIn(user: String, identity: @escaping @Sendable () async throws -> String) throws {
        try restarting {
            if saved.user != nil, saved.user != user { try removeCustomer() }
            self.identity = identity
            try update {
                $0.user = user
                $0.needsIdentity = true
            }
        }
    }

    /// Deletes the session, the messages and the outbox from this device, and ends the customer's notifications on it.
    /// - Returns: false if the server could not be reached. Notifications then end once a started messenger reaches it.
    @discardableResult
    public func signOut() async throws -> Bool {
        try restarting(removeCustomer)
        try? await sendRemovals()
        return saved.removals.isEmpty
    }

    /// Has replies pushed to this device while the app is not connected. Nil ends that. Call it at each launch.
    public func setPushToken(_ token: PushToken?) throws {
        try update {
            if token == nil { $0.retireDevice() }
            $0.pushToken = token
        }
        receiver?.wake()
    }

    /// Leaves the queue, or ends the conversation. It needs the network.
    public func endConversation() async throws {
        try await authorized("POST", "end")
        receiver?.wake()
    }

    /// Rates the conversation from 1 to 5, once its status has `rating`. It needs the network.
    public func rate(_ score: Int, comment: String? = nil) async throws {
        struct Rating: Encodable {
            let score: Int
            let comment: String?
        }
        try await authorized("PUT", "rating", body: .json(Rating(score: score, comment: comment)))
        receiver?.wake()
    }

    /// Sends a request in the session. It renews an expired identity once.
    @discardableResult
    func authorized(
        _ method: String, _ path: String, body: RequestBody? = nil, renews: Bool = true
    ) async throws -> Data {
        guard let token = saved.token else { throw MessengerError.noSession }
        let number = sessionNumber
        do {
            return try await client.send(method, path, token: token, body: body)
        } catch let error as MessengerError where number == sessionNumber {
            guard error.type == "identity-expired", renews else { throw error }
            if token == saved.token { try update { $0.needsIdentity = true } }
            try await prepareSession(creating: false)
            guard number == sessionNumber else { throw error }
            return try await authorized(method, path, body: body, renews: false)
        }
    }

    /// Forgets a session that the server has refused, unless it has been replaced already.
    func didEndSession(_ number: Int) throws {
        guard number == sessionNumber else { return }
        try update {
            $0.leaveSession()
            $0.needsIdentity = $0.user != nil
        }
        didReplaceSession()
    }

    /// Identifies the customer if that is due, and creates a missing session if asked. One caller at a time does so.
    func prepareSession(creating: Bool) async throws {
        while let running = sessionTask { _ = await running.result }
        try Task.checkCancellation()
        guard saved.needsIdentity || (creating && saved.token == nil) else { return }
        let task = Task {
            defer { sessionTask = nil }
            try await establishSession(creating: creating)
        }
        sessionTask = task
        try await task.value
        try Task.checkCancellation()
    }

    /// Like ``prepareSession(creating:)``, but a signed-in customer's session goes on while no identity can be checked.
    /// - Returns: the failure that it has passed over.
    @discardableResult
    func prepareOrContinueSession(creating: Bool) async throws -> (any Error)? {
        do {
            try await prepareSession(creating: creating)
            return nil
        } catch {
            try Task.checkCancellation()
            guard saved.sessionID != nil, (error as? MessengerError)?.isLasting != true else { throw error }
            return error
        }
    }

    func sendRemovals() async throws {
        while let id = saved.removals.first {
            // A registration that arrived after its removal would go on notifying this device.
            _ = await registration?.result
            try await client.send("DELETE", "\(client.deploymentPath)/devices/\(id)")
            try update { $0.removals.removeAll { $0 == id } }
        }
    }

    private func establishSession(creating: Bool) async throws {
        if saved.user != nil, identity == nil { throw MessengerError.signInNeeded }
        let signed = try await identity?()
        if let signed, saved.needsIdentity {
            let guest = saved.sessionID == nil ? saved.token : nil
            let body = try RequestBody.json(["identity": signed, "guest": guest].compactMapValues { $0 })
            let data = try await client.send("POST", "\(client.deploymentPath)/identity", body: body)
            try adopt(WidgetClient.decode(data, as: Customer.self).session)
        }
        guard creating, saved.token == nil else { return }
        let details = saved.details
        let request = NewSession(
            topic: details.topic, name: details.name, email: details.email, attributes: details.attributes,
            timeZone: TimeZone.current.identifier, identity: signed, leavesMessage: details.leavesMessage)
        let data = try await client.send("POST", "\(client.deploymentPath)/sessions", body: .json(request))
        try adopt(WidgetClient.decode(data, as: Session.self))
    }

    private func adopt(_ session: Session?) throws {
        try Task.checkCancellation()
        let isSame = session?.id != nil && session?.id == saved.sessionID
        try update {
            if !isSame { $0.leaveSession() }
            $0.token = session?.token
            $0.sessionID = session?.id
            $0.needsIdentity = false
        }
        if isSame { reconnect() } else { didReplaceSession() }
    }

    private func didReplaceSession() {
        sessionNumber += 1
        status = nil
        reported = Reported()
        receiver?.wake()
        reconnect()
    }

    private func removeCustomer() throws {
        try update { state in
            state.retireDevice()
            state = SavedState(pushToken: state.pushToken, removals: state.removals, retired: state.retired)
        }
        identity = nil
        didReplaceSession()
    }

    /// Cancels the requests in flight, whose results would belong to the previous customer.
    private func restarting(_ change: () throws -> Void) throws {
        let wasStarted = receiver != nil
        stop()
        defer { if wasStarted { start() } }
        try change()
    }
}
