import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The figures of queues as a stream tells them: of the running half-hour, when something has happened to a queue, and at most once a second.
///
/// They are read beside the stream, so that a queue that does not answer holds nothing else up.
actor LiveStatistics {
    private static let pause = Duration.seconds(1)
    private static let timeout = TimeSpan.seconds(2)

    private let filter: EventFilter
    private let feed: EventFeed
    private let services: APIServices
    /// Those whose figures may have changed.
    private var touched: Set<QueueID>
    /// What was read last.
    private var known: [QueueID: JSONValue] = [:]
    private var updates: [(queue: QueueID, figures: JSONValue)] = []

    init(_ filter: EventFilter, _ feed: EventFeed, _ services: APIServices) {
        (self.filter, self.feed, self.services) = (filter, feed, services)
        touched = filter.countedQueues
    }

    func take(_ batch: EventBatch) {
        for notice in batch.notices where notice.entity.kind == .queue {
            let id = QueueID(notice.entity.key)
            if filter.countedQueues.contains(id) { touched.insert(id) }
        }
    }

    /// Notices were missed, or none come: what agents are done with is counted without one.
    func touchAll() { touched = filter.countedQueues }

    /// What is to be told now.
    func takeUpdates() -> [(queue: QueueID, figures: JSONValue)] {
        defer { updates = [] }
        return updates
    }

    /// Reads what was touched, until the task is cancelled.
    func follow() async {
        while !Task.isCancelled {
            let asked = touched.sorted()
            touched = []
            for id in asked {
                do { try await look(at: id) } catch { touched.insert(id) }
            }
            if !updates.isEmpty { feed.look() }
            do { try await Task.sleep(for: Self.pause) } catch { return }
        }
    }

    private func look(at id: QueueID) async throws {
        // As this node knows it: a queue may have come to a division that the reader does not see.
        guard let settings = services.follower.current.queues[id]?.document,
            filter.principal.sees(division: settings.division)
        else { return }
        var report = StatisticsReport(ofQueuesFrom: services.now, to: services.now)
        report = try await CallContext.$current.withValue(CallContext(timeout: Self.timeout)) { [report] in
            var report = report
            try await report.ask([id: settings], services)
            return report
        }
        guard let figures = report.items.first?.body, known[id] != figures else { return }
        known[id] = figures
        updates.append((id, figures))
    }
}
