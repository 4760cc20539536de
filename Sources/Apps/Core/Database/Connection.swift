import Foundation
import Synchronization

/// A ``Session`` with the primary, on a queue of its own. It is opened on first use and again after it was lost.
///
/// The server ends a session that is silent for the silence limit, which frees the locks of a frozen instance. A
/// running instance sends heartbeats, so its transactions and locks can last longer.
///
/// Proof: the variables are used only on `queue`, which is serial, and in `deinit`.
final class Connection: @unchecked Sendable {
    enum Role {
        /// Closes when it is not used.
        case pooled
        case dedicated
        /// Only reads, so it also connects to a primary that cannot commit.
        case observer
        /// Finds the primary for all others.
        case control
    }

    static let applicationName = "tandem-apps"
    private static let idleLimit = Duration.seconds(30)
    /// A task that hangs in a running instance loses its transaction or lock after this long.
    static let unusedLimit = Duration.seconds(600)
    /// How long to retry a server that is up but admits no further connection.
    private static let admissionLimit = Duration.seconds(4)
    /// Longer than a failover. After it, the search assumes that the primary is slow rather than dead.
    private static let quickSearchPeriod = Duration.seconds(40)
    private static let movedReason = "the primary has changed"

    let primary: Primary
    private let role: Role
    private let queue = DispatchQueue(label: "database-connection")
    private let timer: any DispatchSourceTimer
    private let wasOpen = Atomic(false)
    private var session: Session?
    private var generation = 0
    private var searchStart: ContinuousClock.Instant?
    private var lastUse = ContinuousClock.now
    private var lastHeartbeat = ContinuousClock.now
    private var lastFailedHeartbeat: ContinuousClock.Instant?

    init(to primary: Primary, role: Role) {
        self.primary = primary
        self.role = role
        timer = DispatchSource.makeTimerSource(queue: queue)
        timer.schedule(deadline: .distantFuture)
        timer.setEventHandler { [weak self] in self?.maintain() }
        timer.activate()
    }

    deinit { timer.cancel() }

    /// As of the last use or maintenance.
    var isOpen: Bool { wasOpen.load(ordering: .relaxed) }

    /// Only an open session needs the timer.
    private func publishState() {
        let isOpen = session?.isOpen ?? false
        guard wasOpen.exchange(isOpen, ordering: .relaxed) != isOpen else { return }
        timer.schedule(deadline: isOpen ? .now() + 1 : .distantFuture, repeating: 1)
    }

    /// Runs blocking calls on the queue. Cancelling the task does not interrupt them.
    /// - Parameter opening: connects first, unless the session is idle and current. Never set it in a transaction.
    func perform<Result: Sendable>(
        opening: Bool = false, _ body: @escaping @Sendable (Session) throws -> Result
    ) async throws -> Result {
        let submitted = ContinuousClock.now
        return try await withCheckedThrowingContinuation { continuation in
            queue.async { [self] in
                let result = Swift.Result {
                    // A caller that has waited for a heartbeat's timeout does not wait for a second one.
                    if opening, lastFailedHeartbeat ?? submitted <= submitted { try ensureOpen() }
                    guard let session else { throw DatabaseError.unavailable("the connection is not open") }
                    if isOutdated(session) { throw session.lost(Self.movedReason) }
                    return try body(session)
                }
                lastUse = .now
                publishState()
                continuation.resume(with: result)
            }
        }
    }

    private var needsCommits: Bool { role == .pooled || role == .dedicated }

    /// A transaction continues after the monitor has reconnected to the same address.
    private func isOutdated(_ session: Session) -> Bool {
        let state = primary.state
        guard generation > 0 else { return state.address ?? session.address != session.address }
        return generation != state.generation && (session.isIdle || state.address != session.address)
    }

    private func ensureOpen() throws {
        if needsCommits { try primary.requireAvailable() }
        if let session, session.isReusable, !isOutdated(session) { return }
        session?.close("the connection is not open")
        guard role != .control, primary.state.address != nil else { return try search() }
        let deadline = ContinuousClock.now + Self.admissionLimit
        var pause = RetryPause()
        while let address = primary.state.address {
            do {
                return try open(address, waitsLonger: true)
            } catch DatabaseError.unavailable where ContinuousClock.now < deadline {
                primary.requestRoom()
                Thread.sleep(forTimeInterval: pause.next() / .seconds(1))
                try primary.requireAvailable()
            }
        }
    }

    /// Starts with the last primary: one that it replaced may have woken, and still accept connections.
    private func search() throws {
        let first = primary.addresses.firstIndex { $0 == session?.address } ?? 0
        let start = searchStart ?? .now
        searchStart = start
        var reasons: [String] = []
        for address in primary.addresses[first...] + primary.addresses[..<first] {
            do {
                return try open(address, waitsLonger: start.duration(to: .now) > Self.quickSearchPeriod)
            } catch DatabaseError.unavailable(let reason) {
                reasons.append(reason)
            }
        }
        throw DatabaseError.unavailable(reasons.joined(separator: "; "))
    }

    private func open(_ address: ServerAddress, waitsLonger: Bool) throws {
        let state = primary.state
        let opened = try Session(address, waitsLonger: waitsLonger)
        opened.onFullDisk = primary.noteFullDisk
        // A full pooler accepts the connection, and delays its first statement.
        opened.whileWaiting = { [primary] in
            if primary.state.hasPooler { primary.requestRoom() }
            return nil
        }
        try opened.configure(silenceLimit: primary.silenceLimit)
        opened.whileWaiting = { [primary, role] in
            role == .control || primary.state.address ?? address == address ? nil : Self.movedReason
        }
        if role == .control {
            try opened.requireNoStalledFence()
            try opened.fence()
            primary.update {
                $0.address = address
                $0.generation += 1
            }
        } else if needsCommits, state.address != nil, state.isReplicated {
            // After a crash, the server shows the commits that were waiting for the standby.
            try opened.fence()
        }
        generation = primary.state.generation
        session = opened
        searchStart = nil
    }

    private func maintain() {
        defer { publishState() }
        guard let session, session.isOpen else { return }
        guard !isOutdated(session) else { return session.close(Self.movedReason) }
        if generation == 0 { generation = primary.state.generation }
        if role == .pooled {
            let limit = session.isIdle ? Self.idleLimit : Self.unusedLimit
            if lastUse.duration(to: .now) > limit { return session.close("the connection was not used for \(limit)") }
            if session.isIdle, primary.state.crowdedUntil > .now { return session.close("the server is full") }
        }
        guard role != .control, lastHeartbeat.duration(to: .now) >= primary.silenceLimit / 4 else { return }
        lastHeartbeat = .now
        // An empty statement takes no snapshot, and is also valid in a transaction that has failed.
        if (try? session.execute("")) == nil, !session.isOpen { lastFailedHeartbeat = .now }
    }
}
