import AppCore
import Foundation
import JSONDocuments
import NIOPosix
import Reporting
import TandemSDK

/// The latest contacts and shifts of a queue and of those that share its agents, to replay with and without scores.
package struct RecentWork: Sendable {
    private static let contactLimit = 10_000
    private static let longestPeriod: TimeInterval = 6 * 86_400
    /// The replay continues this long after the last arrival.
    private static let runOut: TimeInterval = 3_600

    private let queue: String
    private let setup: CentreSetup
    private let work: RecordedWork
    private let seconds: Double

    /// Returns nil if the queue has had no contact in the period.
    package init?(queue: String, in centre: CentreSetup, during period: Range<Date>, _ services: Services) async throws
    {
        self.queue = queue
        setup = centre.keeping(queues: [queue] + centre.queues(sharingAgentsWith: queue))
        let all = Array(setup.queues.keys)
        // Facts without a division have an empty one.
        let divisions = Array(setup.divisions) + [""]
        let database = services.database
        guard
            let last = try await RecordedWork.latestEntry(
                during: period, queues: [queue], divisions: divisions, in: database)
        else { return nil }
        let end = min(last + Self.runOut, period.upperBound)
        let earliest = end - Self.longestPeriod
        let cut = try await RecordedWork.latestEntry(
            during: earliest..<last, queues: all, divisions: divisions, skipping: Self.contactLimit, in: database)
        let start = cut ?? earliest
        seconds = end.timeIntervalSince(start)
        work = try await RecordedWork(
            origin: start, period: start..<end, enteredSince: start, queues: all, divisions: divisions,
            limit: DayModel.recordedLimit, in: database)
    }

    /// Replays the work, and returns who took each of the queue's contacts.
    /// - Throws: a problem for the user if another attempt would fail too.
    package func assignments(with scores: ScoreTable?) async throws -> [(agent: String, contactClass: String)] {
        let (scenario, arrivals) = try await NIOThreadPool.singleton.runIfActive {
            var day = DayModel(setup, work, until: seconds, seed: 1)
            if let scores { try day.route(queue, by: scores) }
            return (day.scenario(), day.contacts.map(\.arrival))
        }
        let result = try await ReplayProcess.run(scenario, output: "--waits", advice: "")
        return (result["starts"]?.list ?? []).compactMap { start in
            guard let fields = start.list, fields.count == 3, let index = fields[1].text.flatMap({ Int($0) }),
                let agent = fields[2].text, arrivals.indices.contains(index)
            else { return nil }
            let entry = arrivals[index]
            guard entry.queue == queue, entry.isCounted else { return nil }
            let skills = entry.skills.map { String($0.prefix { $0 != ":" }) }
            return (
                agent,
                ScoreTable.className(contactClass: entry.contactClass, mediaType: entry.mediaType, skills: skills)
            )
        }
    }
}

extension CentreSetup {
    /// Returns the other queues to which some of this queue's agents belong.
    package func queues(sharingAgentsWith queue: String) -> [String] {
        let own = staff(of: queue)
        return queues.filter { id, document in
            var other = self
            other.queues = [id: document]
            let agents = memberIDs(of: id) + other.usedGroups.flatMap { groups[$0] ?? [] }
            return id != queue && !own.isDisjoint(with: agents)
        }.keys.sorted()
    }
}
