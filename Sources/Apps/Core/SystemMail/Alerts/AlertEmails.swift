import Alerts
import AppCore
import Foundation
import SystemHealth
import TandemSDK

/// Collects the changes in users' inboxes into emails, and writes those.
struct AlertEmails: Sendable {
    private struct Content: Codable {
        let notice: AlertNotice
        let heldBack: [String]
    }

    static let collectionJob = "systemMail.collectAlerts"
    private static let deliveryJob = "systemMail.sendAlerts"
    private static let interval: TimeInterval = 15
    /// The most users that one run checks.
    private static let batchSize = 200
    private static let alertLimit = 200
    private static let retryTime: TimeInterval = 5 * 3_600

    let services: Services

    var subscriptions: AlertSubscriptions { AlertSubscriptions(services: services) }
    private var outbox: Outbox { Outbox(services) }

    var jobs: [JobKind] {
        let collection = JobKind(Self.collectionJob, every: Self.interval, ownSlots: 1) { _ in
            let due = try await subscriptions.next(limit: Self.batchSize)
            for subscription in due { try await collect(for: subscription) }
            return due.isEmpty ? .done : .recur
        }
        let delivery = Delivery.job(Self.deliveryJob, retryingFor: Self.retryTime, services) { email, user, _ in
            try await write(email, to: user)
        }
        return [collection, delivery]
    }

    func sendTest(to user: String) async throws {
        let topic = AlertSubscriptions.topic(of: user)
        let content = try Content(notice: .test(at: services.now, link: "/alerts"), heldBack: []).jsonText()
        try await services.database.transaction { transaction in
            try await outbox.admitRequest(on: topic.id, in: transaction)
            try await outbox.add(
                Signer.randomID(), to: user, about: content, of: topic, isTest: true, job: Self.deliveryJob,
                at: services.now, in: transaction)
        }
    }

    private func collect(for subscription: AlertSubscriptions.Subscription) async throws {
        guard let user = try await services.sessions.currentPrincipal(subscription.id) else { return }
        let topic = AlertSubscriptions.topic(of: user.id)
        let own = Outbox.alertKeys(of: topic.id)
        var digest = subscription.digest ?? AlertDigest()
        let (open, ended) = try await AlertInbox(services).summaries(
            for: user, severities: subscription.settings.minimumSeverity.andAbove, known: digest.known,
            limit: Self.alertLimit)
        guard
            let (notice, heldBack) = digest.take(
                open: open.filter { $0.key != own.delayed && !$0.key.hasPrefix(own.lost) }, ended: ended,
                interval: Double(subscription.settings.intervalMinutes * 60), now: services.now),
            // Nothing piles up while the mail server is down.
            try await !outbox.hasUnsent(topic.id),
            try await !outbox.hasStopped(user.id, topic.id, in: services.database)
        else { return }
        let content = try Content(notice: notice, heldBack: heldBack).jsonText()
        try await services.database.transaction { [digest] transaction in
            guard try await subscriptions.store(digest, replacing: subscription, in: transaction) else { return }
            try await outbox.add(
                Signer.randomID(), to: user.id, about: content, of: topic, isTest: false, job: Self.deliveryJob,
                at: services.now, in: transaction)
        }
    }

    private func write(_ email: OutgoingEmail, to user: Principal?) async throws -> Letter {
        let content = try TandemJSON.decode(Content.self, from: Array(email.subject.utf8))
        var notice = content.notice
        if !email.isTest {
            guard let user, try await subscriptions.settings(of: user.id).isOn else {
                return .skipped("Alerts by email are switched off.")
            }
            notice = try await notice.keeping(AlertInbox(services).visible(notice.ids, to: user))
            if notice.ids.isEmpty { return .skipped("These alerts are no longer in your inbox.") }
        }
        let hours = AlertDigest.windowHours
        let notes = content.heldBack.filter(notice.raised.map(\.title).contains).map {
            "“\($0)” keeps returning. If it returns again within \(hours) hours, it is only in your inbox."
        }
        return .written(
            subject: "[Tandem] \(notice.subject)",
            paragraphs: notice.paragraphs(baseURL: services.settings.baseURL) + notes)
    }
}
