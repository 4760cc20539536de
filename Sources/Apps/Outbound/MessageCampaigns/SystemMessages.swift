import AppCore
import Campaigns
import Channels
import Database
import Foundation
import Languages
import Localization

/// Sends another feature's messages at most once, with their text kept out of the transcript.
package struct SystemMessages: Sendable {
    package struct Message: Sendable {
        fileprivate let attempt: NewAttempt
        fileprivate var parcel: Outbox.Parcel

        /// The id of its attempt.
        package var id: String { attempt.id }
        package var address: String { parcel.notice.to }

        /// Makes an SMS wait for the recipient's daytime.
        /// - Parameter zone: applies unless all zones of the number share a daytime.
        package mutating func keepToDaytime(otherwiseIn zone: TimeZone, now: Date) {
            guard !address.contains("@") else { return }
            parcel.keepsToDaytime = true
            if !CallableTimes.hasDaytime(address, now: now) { parcel.timeZone = zone.identifier }
        }
    }

    private static let lifetime: TimeInterval = 3 * 86_400

    private let outbox: Outbox

    package init(_ services: Services) { outbox = Outbox(CampaignStores(services)) }

    /// Checks a document's fields `account` and `template`.
    /// The template must use one variable, and may use `contact.name`.
    package func check(
        account: String, template id: String?, using variable: String, at pointer: String, _ checks: inout KindChecks
    ) async throws {
        var channel: OutboundChannel?
        do {
            let sender = try await outbox.sender(account)
            channel = sender.channel
            checks.expect(
                sender.context.account.division ?? checks.division == checks.division, "\(pointer)/account",
                "belongs to another division")
        } catch let failure as ChannelFailure {
            checks.expect(false, "\(pointer)/account", "cannot send. \(failure)")
        }
        try await checks.expectDocument("notification-templates", id, at: "\(pointer)/template")
        guard let id, let channel, let template = try await outbox.templates.document(id, in: outbox.services.database)
        else { return }
        let required = Set(try Composer(template, for: channel).references.map { $0.path[0] }).subtracting([
            "contact", Composer.unsubscribeName,
        ])
        checks.expect(
            required == [variable], "\(pointer)/template",
            "must use {{\(variable)}}, and besides it only {{contact.name}}")
        checks.expect(channel == .sms || template.subject != nil, "\(pointer)/template", "needs a subject for email")
    }

    /// Composes a message to the first address that the account's channel can reach.
    /// - Parameter standard: a template for when there is none, in the language that `values` name.
    /// - Throws: ``ContactTemplate/Failure`` with the reason why there is no message.
    package func prepare(
        from account: String, toOneOf addresses: [String], template id: String?, or standard: NoticeContent,
        values: [String: String], tag: String, division: String
    ) async throws -> Message {
        let services = outbox.services
        let (context, channel): (ChannelContext, OutboundChannel)
        do { (context, channel) = try await outbox.sender(account) } catch let failure as ChannelFailure {
            throw ContactTemplate.Failure("\(failure)")
        }
        guard
            let address = addresses.compactMap({ try? ContactReader.address($0, country: nil) }).first(where: {
                $0.contains("@") == (channel == .email)
            })
        else {
            throw ContactTemplate.Failure(
                "The customer has no known \(channel == .email ? "email address" : "phone number").")
        }
        let template =
            try await outbox.templates.document(id ?? "")
            ?? NotificationTemplate(
                name: "", subject: standard.subject, text: standard.text, html: nil, division: nil,
                language: values[LanguageTag.attribute])
        let link = channel == .email ? UnsubscribeLink(address: address, campaign: nil).url(services) : nil
        let content = try Composer(template, for: channel).content(values, unsubscribeURL: link, services.catalogue)
        if let excess = Composer.excess(of: content, on: channel) { throw ContactTemplate.Failure(excess) }
        var attempt = NewAttempt(channel, mode: "api")
        attempt.address = address
        attempt.sender = context.account.ownAddress
        attempt.tag = tag
        attempt.division = division
        attempt.queue = context.account.routing.queue
        var notice = ChannelNotice(id: attempt.id, to: address, content: content)
        notice.isSensitive = true
        notice.attributes = ["notification": "api", "tag": tag]
        return Message(
            attempt: attempt,
            parcel: Outbox.Parcel(account: context.key, notice: notice, expiresAt: services.now + Self.lifetime))
    }

    package func send(_ message: Message, in transaction: Transaction) async throws {
        try await NewAttempt.insert([message.attempt], now: outbox.services.now, in: transaction)
        try await outbox.add(message.parcel, campaign: nil, in: transaction)
    }
}
