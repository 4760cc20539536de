import Alerts
import AppCore
import Campaigns
import Channels
import Foundation
import Languages

/// Puts a campaign's messages into the outbox at its sending rate.
struct CampaignSender: CampaignRunner {
    private enum Source {
        case own(Composer)
        case approved(TemplateComposer)
    }

    /// An account that is down holds up a campaign after this many messages.
    private static let backlogLimit = 50
    /// The rate's unused time is saved up for this long.
    private static let burst: TimeInterval = 1
    /// A campaign whose account is blocked looks again after this long.
    private static let blockPause: TimeInterval = 5
    /// The pause after a template was not found approved. Meta limits the requests for templates.
    private static let templatePause: TimeInterval = 60

    private let outbox: Outbox
    private var services: Services { outbox.services }

    init(_ outbox: Outbox) { self.outbox = outbox }

    func problem(starting plan: CampaignPlan) async throws -> String? {
        guard let messaging = plan.campaign.messaging else { return nil }
        do {
            let account = try await prepare(plan, messaging, isStarting: true).context.account
            return try await plan.problem(
                ofQueue: plan.campaign.queue ?? account.routing.queue, taking: account.mediaType, services)
        } catch let failure as ChannelFailure {
            return "\(failure)"
        }
    }

    func work(on campaign: CampaignPlan) async throws {
        guard let messaging = campaign.campaign.messaging else { return }
        let runs = CampaignRuns(services)
        let now = services.now
        let pause = 60 / Double(messaging.perMinute)
        var next = max(try await runs.nextSend(of: campaign.id) ?? now, now - Self.burst)
        guard next <= now else { return }
        let backlog = try await outbox.backlog(of: campaign.id)
        var count = min(1 + Int(now.timeIntervalSince(next) / pause), Self.backlogLimit - backlog)
        if let block = try await outbox.directory.account(messaging.account)?.health.block() {
            try await runs.hold(
                campaign.id, seconds: Self.blockPause, because: "Messages cannot be sent. \(block.explanation)")
            // One message serves as the probe.
            count = 1 - backlog
        }
        guard count > 0 else { return }
        let (context, source): (ChannelContext, Source)
        do { (context, source) = try await prepare(campaign, messaging) } catch let failure as ChannelFailure {
            guard messaging.approvedTemplate != nil else { throw Problem.conflict("\(failure)") }
            return try await runs.hold(campaign.id, seconds: Self.templatePause, because: "\(failure)")
        }
        var plan = campaign
        if case .approved(let composer) = source { plan.gate.isMarketing = composer.isMarketing }
        var model = NewAttempt(campaign.campaign.channel, mode: "campaign")
        model.sender = context.account.ownAddress
        let channel = model.channel
        let content = try await writer(of: campaign, from: source)
        plan.gate.objection = { candidate, address in
            do {
                return Composer.excess(of: try content(candidate, address), on: channel).map {
                    .skip(.tooLong, $0)
                }
            } catch {
                return .skip(.missingValue, "\(error)")
            }
        }
        _ = try await outbox.ledger.take(count, of: plan, like: model) { taken, transaction in
            for (attempt, candidate) in taken {
                var notice = ChannelNotice(
                    id: attempt.id, to: attempt.address ?? "",
                    content: try content(candidate, attempt.address ?? "")
                )
                notice.queue = plan.campaign.queue
                notice.replySeconds = 3_600 * Double(messaging.replyHours)
                notice.attributes = plan.attributes(of: candidate, attempt: attempt.id)
                var parcel = Outbox.Parcel(account: context.key, notice: notice, expiresAt: now + Outbox.lifetime)
                parcel.isMarketing = plan.gate.isMarketing
                try await outbox.add(parcel, campaign: plan.id, in: transaction)
            }
            next += pause * Double(taken.count)
            try await runs.setNextSend(of: plan.id, to: next, in: transaction)
        }
    }

    /// Returns a function that composes the message to a contact at one of its addresses.
    private func writer(
        of plan: CampaignPlan, from source: Source
    ) async throws -> @Sendable (Candidate, String) throws -> NoticeContent {
        let home = plan.list.names(of: .number).isEmpty ? nil : try await services.country()
        let country = plan.list.country ?? home
        return { candidate, address in
            let numbers = NumberStyle(for: candidate, at: address, country: country)
            let isMail = plan.campaign.channel == .email
            let link = isMail ? UnsubscribeLink(address: address, campaign: plan.id).url(services) : nil
            return switch source {
            case .own(let composer):
                try composer.content(candidate.values, numbers: numbers, unsubscribeURL: link, services.catalogue)
            case .approved(let composer): try composer.content(candidate.values, numbers: numbers)
            }
        }
    }

    /// - Throws: ``ChannelFailure`` if the account or the template cannot be used.
    private func prepare(
        _ plan: CampaignPlan, _ messaging: MessagingSettings, isStarting: Bool = false
    ) async throws -> (context: ChannelContext, source: Source) {
        let (context, channel) = try await outbox.sender(
            messaging.account, hasTemplate: messaging.approvedTemplate != nil)
        if let choice = messaging.approvedTemplate {
            let composer = try await TemplateComposer(choice, list: plan.list, context, isStarting: isStarting)
            return (context, .approved(composer))
        }
        if let column = messaging.messageColumn { return (context, .own(try Composer(column: column))) }
        guard let template = try await outbox.templates.document(messaging.template ?? "", in: services.database) else {
            throw ChannelFailure.rejected("Its template no longer exists.")
        }
        guard channel == .sms || template.subject != nil else {
            throw ChannelFailure.rejected("Its template has no subject, which email needs.")
        }
        let composer = try Composer(template, for: channel)
        if let problem = plan.list.problem(
            of: composer.references, besides: channel == .email ? [Composer.unsubscribeName] : [])
        {
            throw ChannelFailure.rejected("Its template \(problem).")
        }
        return (context, .own(composer))
    }
}
