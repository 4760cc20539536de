import DrivenNode
import Foundation
import Synchronization

/// Customers who come, and agents who take what rings, work on it and are free again.
final class Load: Sendable {
    private struct State {
        var agents = 0
        var handle = Duration.zero
        /// Each end of a conversation brings the next customer.
        var isClosed = false
    }

    private static let signingIn = 16
    private static let drainLimit = Duration.seconds(120)

    private let centre: any BenchedCentre
    private let ledger: Ledger
    private let state = Mutex(State())

    init(_ centre: any BenchedCentre, ledger: Ledger) {
        self.centre = centre
        self.ledger = ledger
    }

    func know(customers: Int) { centre.know(customers: customers) }

    /// Sees to it that so many agents are at work.
    func staff(_ count: Int) async throws {
        let first = state.withLock { state in
            defer { state.agents = max(state.agents, count) }
            return state.agents
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for number in stride(from: first, to: count, by: 1) {
                if number >= first + Self.signingIn { try await group.next() }
                group.addTask { [self] in try await centre.attend(number) { [self] in rang($0) } }
            }
            try await group.waitForAll()
        }
    }

    /// Customers come at random, so many a second, whatever becomes of those before them.
    /// - Parameters:
    ///   - handle: how long an agent has each of them.
    ///   - waiting: so many come at once before the phase begins, so that there is a line.
    func open(rate: Double, for length: Duration, handle: Duration, waiting: Int) async throws -> Ledger.Figures {
        state.withLock { $0.handle = handle }
        for _ in 0..<waiting { call() }
        if waiting > 0 { try await Task.sleep(for: length / 4) }
        ledger.reset()
        let begin = ContinuousClock.now
        var next = begin
        while next < begin + length {
            try await Task.sleep(until: next, clock: .continuous)
            call()
            next += .seconds(-log(.random(in: 0.000_001...1)) / rate)
        }
        let figures = waiting > 0 ? ledger.figures : nil
        // A line is worked off as fast as may be.
        if waiting > 0 { state.withLock { $0.handle = .zero } }
        try await drain()
        return figures ?? ledger.figures
    }

    /// So many customers at once, each followed by the next.
    func closed(_ customers: Int, for length: Duration) async throws -> Ledger.Figures {
        state.withLock { ($0.handle, $0.isClosed) = (.zero, true) }
        for _ in 0..<customers { call() }
        try await Task.sleep(for: length / 4)
        ledger.reset()
        try await Task.sleep(for: length)
        let figures = ledger.figures
        state.withLock { $0.isClosed = false }
        try await drain()
        return figures
    }

    private func drain() async throws {
        let end = ContinuousClock.now + Self.drainLimit
        while ledger.open > 0 {
            guard ContinuousClock.now < end else {
                throw BenchError(
                    "after two minutes \(ledger.open) conversations have not ended: \(ledger.takeFailures())")
            }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    private func call() {
        ledger.asks()
        let asked = ContinuousClock.now
        Task { [self] in
            do {
                let id = try await centre.create(in: .random(in: 0..<BenchNames.queueCount))
                ledger.created(id, asked: asked)
            } catch {
                ledger.failed("create, given up: \(error)", isOver: true)
            }
        }
    }

    private func rang(_ ring: Ring) {
        guard ledger.rang(ring) else { return }
        Task { [self] in
            do {
                guard try await centre.accept(ring) else { return ledger.failed("accept: the offer was over") }
                let handle = state.withLock { $0.handle }
                if handle > .zero { try await Task.sleep(for: handle) }
                ledger.frees(ring.agent)
                try await centre.end(ring)
                ledger.ended(ring)
                if state.withLock({ $0.isClosed }) { call() }
            } catch {
                ledger.failed("accept or end, given up: \(error)")
            }
        }
    }
}

/// What the load does when it is told to.
extension Load {
    /// `staff AGENTS`, `know CUSTOMERS`, `open RATE SECONDS HANDLE_SECONDS WAITING`, `closed CUSTOMERS SECONDS`.
    func carryOut(_ name: String, _ numbers: [Double]) async throws -> Commands.Answer? {
        var figures = Ledger.Figures()
        switch (name, numbers.count) {
        case ("staff", 1): try await staff(Int(numbers[0]))
        case ("know", 1): know(customers: Int(numbers[0]))
        case ("open", 4):
            figures = try await open(
                rate: numbers[0], for: .seconds(numbers[1]), handle: .seconds(numbers[2]), waiting: Int(numbers[3])
            )
        case ("closed", 2): figures = try await closed(Int(numbers[0]), for: .seconds(numbers[1]))
        default: return nil
        }
        let failures: Commands.Answer = ledger.takeFailures().map { ("failed.\($0.key)", Double($0.value)) }
        return figures.answer + failures
    }
}

extension Ledger.Figures {
    fileprivate var answer: Commands.Answer {
        var fields: Commands.Answer = [
            ("created", Double(created)), ("offered", Double(offered)), ("ended", Double(ended)),
        ]
        for (name, times) in [("created_to_offer", createdToOffer), ("free_to_offer", freeToOffer)] where !times.isEmpty
        {
            let sorted = times.sorted()
            for (part, share) in [("p50", 0.5), ("p99", 0.99)] {
                fields.append(("\(name).\(part)", sorted[min(sorted.count - 1, Int(Double(sorted.count) * share))]))
            }
        }
        return fields
    }
}
