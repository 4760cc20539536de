import AppCore
import Database
import Foundation

/// The background work of a case system. A job's key is `<system>/<request number, agent or lane>`.
enum SystemJob: String, CaseIterable {
    case request = "caseSystems.request"
    case presence = "caseSystems.presence"
    case deliver = "caseSystems.deliver"

    private static let slots = 32
    /// The pause while the cluster or the database fails. The usual back-off would outlast the outage by up to an hour.
    private static let outagePause: TimeInterval = 5

    func schedule(
        _ keys: [String], after delay: TimeInterval = 0, _ services: Services, in transaction: any SQLExecutor
    ) async throws {
        try await services.jobs.schedule(rawValue, keys: keys, at: services.now + delay, in: transaction)
    }

    func kind(_ store: ConfigurationStore<CaseSystem>, _ services: Services) -> JobKind {
        JobKind(rawValue, .atLeastOnce(attempts: 100), ownSlots: Self.slots, isInteractive: true) { job in
            let key = job.key.split(separator: "/").map(String.init)
            do {
                guard key.count == 2 else { return .done }
                guard let link = try await SystemLink(key[0], store, services) else {
                    if self == .presence {
                        try await AgentPause(system: key[0], agent: key[1], services: services).end()
                    }
                    return .done
                }
                return try await run(key[1], link).map { .again(at: $0) } ?? .done
            } catch  where Problem(error).status > 500 {
                return .again(at: services.now + Self.outagePause)
            }
        }
    }

    /// Returns the time of the next run, if one is needed.
    private func run(_ key: String, _ link: SystemLink) async throws -> Date? {
        switch self {
        case .request: try await RequestTracker(link: link, number: key).run()
        case .presence: try await PresenceTracker(link: link, agent: key).run()
        case .deliver: try await CallbackOutbox(link: link).drain(lane: key)
        }
    }
}
