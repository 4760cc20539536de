import Alerts
import AppCore
import Foundation

/// Polls one account's provider.
struct PollJob: ChannelJob {
    static let name = "channels.poll"
    static let slots = 64
    static let listens = true
    /// The name of the account's state that has the time of a recent successful poll.
    private static let successTime = "account.polledAt"
    /// That time is written this often.
    private static let successInterval: TimeInterval = 300

    let directory: ChannelDirectory

    func run(_ key: String) async throws -> JobKind.Outcome {
        guard let context = try await directory.account(key) else { return .done }
        // The cache can lag behind the change that has just turned polling on.
        guard context.account.isPolled else { return .again(at: services.now + 15) }
        let pause: TimeInterval
        do {
            // Each polled message starts a trace of its own.
            let interval = try await Trace.$current.withValue(nil) { try await context.account.poll(context) }
            try await context.health.didSucceed(.receiving)
            try await reportOutage(context)
            pause = interval
        } catch let partial as PartialPollFailure {
            try await context.health.didFail(.receiving, partial.failure)
            pause = partial.interval
        } catch let failure as ChannelFailure {
            pause = try await context.health.didFail(.receiving, failure)
        }
        return .again(at: services.now + pause)
    }

    /// Raises an alert after the first successful poll of an outage that was longer than polls reach back.
    private func reportOutage(_ context: ChannelContext) async throws {
        guard let reach = context.account.pollReach else { return }
        let now = services.now
        let last = try await context.state(Self.successTime).flatMap { Double($0) }.map(
            Date.init(timeIntervalSince1970:))
        guard now >= (last ?? .distantPast) + Self.successInterval else { return }
        if let last, last < now - reach {
            let alert = Alert(
                key: "channel-outages/\(context.key)/\(Int(last.timeIntervalSince1970))", severity: .warning,
                title: "\(context.account.name) may have missed messages",
                detail:
                    "It could not be read for \(HealthReading.span(now.timeIntervalSince(last))), and only the last "
                    + "\(HealthReading.span(reach)) can be fetched. Messages from \(last.ISO8601Format()) to "
                    + "\((now - reach).ISO8601Format()) may be missing.",
                link: "/admin/channels/\(context.key)",
                audience: .permission(.manageChannels, division: context.account.division))
            try await AlertInbox(services).raise(alert, in: services.database)
        }
        try await context.setState(Self.successTime, to: "\(now.timeIntervalSince1970)")
    }
}
