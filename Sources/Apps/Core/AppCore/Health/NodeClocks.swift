import APIClient
import CCurl
import Foundation
import Synchronization
import TandemSDK

/// Compares this machine's clock with the nodes', which do not follow a step.
///
/// An instance that is far ahead must claim no job. It would fire all timers, delete data before its period ends, and
/// schedule the recurring jobs for a time that the other instances do not reach.
package final class NodeClocks: Sendable {
    private struct Sample {
        let time: Date
        let receivedAt: ContinuousClock.Instant
    }

    /// A `Date` header has whole seconds, and can be as old as `responseLimit`.
    private static let warningOffset: TimeInterval = 5
    private static let pauseOffset: TimeInterval = 900
    private static let responseLimit = Duration.seconds(2)
    private static let interval = Duration.seconds(10)
    private static let retryPause = Duration.seconds(1)
    /// After a start, jobs wait this long at most for half of the nodes to respond.
    private static let startLimit = Duration.seconds(30)

    private let nodes: [TandemClient]
    private let start = ContinuousClock.now
    private let samples = Mutex<[Int: Sample]>([:])

    init(servers: [String], authorityFile: String?) {
        nodes = servers.map { TandemClient(servers: [$0], authorityFile: authorityFile) }
    }

    var allowsJobs: Bool { Self.allowsJobs(offsets: offsets, nodes: nodes.count, uptime: start.duration(to: .now)) }

    /// A clock that is behind misjudges callable times too.
    package var allowsCampaignCalls: Bool {
        Self.allowsJobs(offsets: offsets.map(\.magnitude), nodes: nodes.count, uptime: start.duration(to: .now))
    }

    var check: HealthCheck {
        HealthCheck(
            "clock", "Clock", group: .machines, scope: .instance,
            advice: "Synchronize the machine's clock. If its time is right, restart the nodes, which then adopt it."
        ) { try await self.readings() }
    }

    /// Waits for one attempt at the first sample, so that a healthy start is not reported as a problem.
    private func readings() async throws -> [HealthReading] {
        guard !nodes.isEmpty else { return [] }
        let deadline = ContinuousClock.now + Self.retryPause + Self.responseLimit
        while offsets.isEmpty, .now < deadline { try await Task.sleep(for: .milliseconds(50)) }
        return Self.readings(offsets: offsets)
    }

    /// - Parameter offsets: the seconds by which this machine is ahead of each node that has responded.
    package static func allowsJobs(offsets: [TimeInterval], nodes: Int, uptime: Duration) -> Bool {
        2 * offsets.count { $0 <= pauseOffset } >= (uptime < startLimit ? nodes : offsets.count)
    }

    private static func readings(offsets: [TimeInterval]) -> [HealthReading] {
        guard !offsets.isEmpty else { return [HealthReading(.unknown, "No node has reported its time yet.")] }
        let median = offsets.sorted()[(offsets.count - 1) / 2]
        guard abs(median) > warningOffset else { return [HealthReading(.ok, "Agrees with the nodes.")] }
        let text = "Is \(HealthReading.span(abs(median))) \(median > 0 ? "ahead of" : "behind") the nodes."
        guard abs(median) > pauseOffset else { return [HealthReading(.warning, text)] }
        let jobs = median > 0 ? " It runs no jobs, and so sends no replies." : ""
        return [HealthReading(.critical, "\(text) This instance places no campaign calls.\(jobs)")]
    }

    /// Counts on from the samples, so that a step of this machine's clock shows at once.
    private var offsets: [TimeInterval] {
        samples.withLock { Array($0.values) }.map {
            Date().timeIntervalSince($0.time) - $0.receivedAt.duration(to: .now) / .seconds(1)
        }
    }

    func run(on scheduler: Scheduler) async {
        await withDiscardingTaskGroup { group in
            for index in nodes.indices { group.addTask { await self.follow(index, scheduler) } }
        }
    }

    private func follow(_ index: Int, _ scheduler: Scheduler) async {
        let loop = scheduler.loop("node clock", every: Self.interval)
        await loop.run {
            guard let sample = await Self.sample(of: nodes[index]) else { return loop.retry(after: Self.retryPause) }
            samples.withLock { $0[index] = sample }
        }
    }

    private static func sample(of node: TandemClient) async -> Sample? {
        let deadline = ContinuousClock.now + responseLimit
        guard let text = try? await node.send("GET", "/livez").header("date"), .now < deadline else { return nil }
        let seconds = curl_getdate(text, nil)
        return seconds < 0 ? nil : Sample(time: Date(timeIntervalSince1970: Double(seconds)), receivedAt: .now)
    }
}
