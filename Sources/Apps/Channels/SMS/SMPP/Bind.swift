import AppCore
import Channels
import Database

/// Keeps one login connected, reports the health of its numbers, and sends their messages.
actor Bind {
    typealias Number = (id: String, document: SMPPNumber)

    private static let firstPause = Duration.milliseconds(500)
    private static let longestPause = Duration.seconds(30)
    /// A connection that lasts this long restarts the back-off.
    private static let stablePeriod = Duration.seconds(10)
    private static let throttledPause = Duration.seconds(1)

    /// Never empty.
    private(set) var numbers: [Number]
    private let store: ConfigurationStore<SMPPNumber>
    private let services: Services
    private let relay: RequestRelay
    private var boundAt: ContinuousClock.Instant?
    private var nextSend = ContinuousClock.now
    private var inFlight = 0

    init(_ numbers: [Number], _ store: ConfigurationStore<SMPPNumber>, _ services: Services) throws {
        self.numbers = numbers
        self.store = store
        self.services = services
        relay = try RequestRelay(numbers[0].document, services)
    }

    private var contexts: [ChannelContext] { numbers.map { ChannelContext($0.document, id: $0.id, services) } }

    func update(_ numbers: [Number]) { self.numbers = numbers }

    /// Whether the address is a number of this login that is new or paused, or has another password or port.
    func isConfigured(_ address: SMSAddress) async throws -> Bool {
        let own = numbers[0].document
        return try await store.documents(in: services.database).contains {
            $0.document.sharesLogin(with: own) && $0.document.has(address)
        }
    }

    func run() async {
        var pause = Self.firstPause
        while !Task.isCancelled {
            do {
                boundAt = nil
                try await SMPPSession.run(numbers[0].document, services) { try await self.serve($0) }
            } catch {
                guard !Task.isCancelled else { return }
                let advice = numbers[0].document.tls && boundAt == nil ? ". Check that the port is one for TLS." : ""
                let failure =
                    error as? ChannelFailure
                    ?? .unavailable("The connection to the SMS centre failed: \(error)\(advice)")
                if let boundAt, .now > boundAt + Self.stablePeriod { pause = Self.firstPause }
                // Carriers lock a login after many wrong passwords.
                if case .unauthorized = failure { pause = Self.longestPause }
                await wait(pause * Double.random(in: 1...1.25), after: failure)
                pause = min(pause * 2, Self.longestPause)
            }
        }
    }

    /// Refuses messages during the pause. A connection test ends it early.
    private func wait(_ pause: Duration, after failure: ChannelFailure) async {
        let arrivals = relay.arrivals()
        let end = ContinuousClock.now + pause
        do {
            for context in contexts { try await context.health.didFail(.receiving, failure) }
            try await relay.failWaiting(failure, includingTests: true)
            while await arrivals.next(), .now < end, try await !relay.hasWaitingTest() {
                try await relay.failWaiting(failure, includingTests: false)
            }
        } catch {
            services.failures.report("the failure of an SMPP connection cannot be recorded", error)
            try? await Task.sleep(until: end)
        }
    }

    private func serve(_ session: SMPPSession) async throws {
        boundAt = .now
        for context in contexts {
            try await context.health.didSucceed(.receiving)
            try await context.retrySending()
        }
        let handler = DeliveryHandler(session, of: self, services)
        let arrivals = relay.arrivals()
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { try await handler.receive() }
            group.addTask { try await handler.keepAlive() }
            while await arrivals.next() {
                while let request = try await nextRequest(for: session) {
                    group.addTask {
                        try await self.send(request, on: session)
                        arrivals.wake()
                    }
                }
            }
        }
    }

    /// Returns the lowest value of an option among the numbers.
    func lowest(_ option: @Sendable (SMPPNumber.CarrierOptions) -> Int) -> Int {
        numbers.map { option($0.document.carrier) }.min() ?? 1
    }

    /// Waits as the rate requires, and takes a slot of the window. Returns nil if there is no slot or no request.
    private func nextRequest(for session: SMPPSession) async throws -> RequestRelay.Request? {
        while .now < nextSend, !Task.isCancelled { try? await Task.sleep(until: nextSend) }
        let start = ContinuousClock.now
        guard !Task.isCancelled, inFlight < lowest({ $0.window }),
            let request = try await relay.claim(session: session.id)
        else { return nil }
        let interval = Duration.seconds(1) / lowest { $0.partsPerSecond }
        nextSend = max(nextSend, start + interval)
        inFlight += 1
        return request
    }

    private func send(_ request: RequestRelay.Request, on session: SMPPSession) async throws {
        defer { inFlight -= 1 }
        let response = try await session.request(request.message == nil ? .enquireLink : .submit, request.message ?? [])
        if response.status == .throttled { nextSend = .now + Self.throttledPause }
        let id = DeliveryReceipt.canonical(response.body.terminatedString)
        if response.isSuccess { return try await relay.finish(request.key, .success(id)) }
        let blocking = numbers.flatMap { $0.document.carrier.blockingCodes ?? [] }
        try await relay.finish(request.key, .failure(response.status.submitFailure(blocking: blocking)))
    }
}
