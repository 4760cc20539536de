import Alerts
import AppCore
import Cryptography
import FlowEngine
import Foundation

extension BotRunner {
    private struct Attempt: Hashable {
        let turn: Int
        let query: ServiceQuery
    }

    /// A flow repeats a turn that it could not store. The same instance then still has the reply.
    private static let replies = ExpiringCache<Attempt, ServiceReply>(lifetime: 120, capacity: 2_000)

    func conduct(
        _ turn: inout DialogTurn, by service: any BotService, _ understanding: BotUnderstanding, in zone: TimeZone,
        caller: BotCaller?
    ) async throws {
        let place = caller.map { "\($0.conversation.id) \($0.lease) \(turn.request.flow) \(turn.request.step)" }
        let session = Secrets.hex(place.map { Array(Secrets.sha256(Array($0.utf8)).prefix(16)) } ?? Secrets.random(16))
        let client = ServiceClient(services, seconds: turn.bot.engineTimeoutSeconds)
        let health = turn.bot.serviceHealth(id: turn.dialog.bot, services)
        let request = turn.request
        let stored = turn.dialog.service?.sentTurn
        try await turn.run(
            session: session, number: caller?.turn, zone: zone.identifier, memory: service.memory, understanding
        ) { query in
            guard let caller else { return try await service.respond(to: query, through: client) }
            return try await Self.replies.value(for: Attempt(turn: caller.turn, query: query), now: services.now) {
                guard try await sessions.claimTurn(of: request, caller, after: stored) else {
                    throw ServiceClient.Failure(
                        detail:
                            "The request to the bot's service was interrupted and its outcome is unknown. It was not repeated."
                    )
                }
                do {
                    let reply = try await service.respond(to: query, through: client)
                    _ = try? await health.didSucceed()
                    return reply
                } catch let failure as ServiceClient.Failure {
                    _ = try? await health.didFail(.passing, failure.detail)
                    throw failure
                }
            }
        }
    }
}

extension Bot {
    /// The failures in a row that raise an alert. The service is still asked, because no turn waits for another.
    private static let alarmingFailures = 3

    static func serviceAccount(of id: String) -> String { "bots/\(id)" }

    fileprivate func serviceHealth(id: String, _ services: Services) -> ProviderHealth {
        ProviderHealth(
            services, key: Self.serviceAccount(of: id), title: "The service of the bot \(name) is failing",
            link: "/automation/bots/\(id)", audience: .permission(.editBots, division: division),
            breaker: .init(failures: Self.alarmingFailures, pause: 1)
        ) { "\($0.reason) Flows take the step's failure path." }
    }
}
