import AppCore
import BusinessHours
import Foundation
import TandemSDK

/// Keeps a conversation that arrived outside opening hours out of its queue, under a lease, until the
/// service line opens.
struct OpeningJob: Sendable {
    static let name = "channels.opening"
    static let lease = NewLease(seconds: 86_400)
    /// An emergency or a changed schedule has no announced end, so the hours are read this often.
    private static let interval: TimeInterval = 60

    let directory: ChannelDirectory

    var kind: JobKind { JobKind(Self.name, every: Self.interval, isPerKey: true, run: run) }

    /// Returns the state of the account's opening hours, or `open` if none apply.
    static func hours(of context: ChannelContext) async throws -> String {
        let routing = context.account.routing
        do {
            return try await BusinessHours(context.cluster)
                .verdict(of: routing.serviceLine, inherits: routing.alwaysOpen != true)?.reception.state ?? "open"
        } catch let error as TandemError where error.status == 404 {
            return "open"
        }
    }

    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        let services = directory.services
        guard let thread = try await ChannelConversation.among([job.key], in: services.database).first?.thread,
            let context = try await directory.account(thread.account),
            let conversation = try await context.cluster.conversationIfPresent(job.key), let lease = conversation.lease,
            lease.state == "active"
        else { return .done }
        do {
            if try await Self.hours(of: context) == "open" {
                try await context.cluster.transferConversation(
                    job.key, lease: lease.number, toQueue: conversation.queue)
                return .done
            }
            if let expiry = lease.expiresAt, expiry < services.now + Double(Self.lease.seconds / 2) {
                try await context.cluster.renewLease(lease.number, of: job.key)
            }
            return .recur
        } catch let error as TandemError where error.isLeaseLost {
            return .done
        }
    }
}
