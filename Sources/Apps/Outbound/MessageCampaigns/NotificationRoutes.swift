import AppCore
import Campaigns
import Channels
import Foundation
import JSONDocuments
import Languages
import SMS
import TandemSDK

/// Sends single messages, and previews templates.
struct NotificationRoutes: Sendable {
    private struct NewNotification: APIModel {
        static let rules = [
            "account": FieldRule(
                .text(3...130), note: "The sender, as smpp-numbers/ID, twilio-numbers/ID or mailboxes/ID."),
            "to": FieldRule(.text(3...320)),
            "text": FieldRule(.text(1...32_000), note: "Sent as it is. Give this or template."),
            "subject": FieldRule(.text(1...500), note: "With text, for email."),
            "html": FieldRule(.text(1...100_000), note: "With text, for email."),
            "template": FieldRule(.identifier),
            "values": FieldRule(.text(0...1_600), note: "For the template.", standard: [:], count: 0...50),
            "attributes": FieldRule(
                .text(0...1_600), note: "Shown to the agent who gets a reply.", standard: [:], count: 0...50),
            "tag": FieldRule(.identifier, note: "Its purpose, for reports."),
            "queue": FieldRule(.identifier, note: "For replies; by default the account's."),
            "replyHours": FieldRule(.integer(0...720), standard: 72),
            "sensitive": FieldRule(
                note: "Keeps the text out of the transcript, as for a one-time code.", standard: false),
            "unsubscribe": FieldRule(note: "Adds a one-click unsubscribe link to an email.", standard: false),
            "doNotContactLists": FieldRule(
                .identifier, note: "Besides the suppression list and the lists that agents obey.", standard: [],
                count: 0...20),
            "ignoredDoNotContactLists": FieldRule(
                .identifier, note: "Lists that must not stop this message, such as a one-time code.", standard: [],
                count: 0...20),
            "callableTimes": FieldRule(.identifier, note: "The message waits for them."),
            "timeZone": FieldRule(.text(1...64), note: "The recipient's; by default that of the phone number."),
            "expiresInSeconds": FieldRule(
                .integer(10...604_800),
                note: "It is not sent after this long. By default a day, or a week if its account is blocked."),
        ]

        let account: String
        let to: String
        let text: String?
        let subject: String?
        let html: String?
        let template: String?
        let values: [String: String]
        let attributes: [String: String]
        let tag: String?
        let queue: String?
        let replyHours: Int
        let sensitive: Bool
        let unsubscribe: Bool
        let doNotContactLists: [String]
        let ignoredDoNotContactLists: [String]
        let callableTimes: String?
        let timeZone: String?
        let expiresInSeconds: Int?

        /// What the recipient gets, and from whom.
        var content: [String] {
            [account, text, subject, html, template].map { $0 ?? "" }
                + values.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value] }
        }

        func problems() -> [FieldProblem] {
            var problems = TimeZone.problems(ofName: timeZone, at: "/timeZone")
            if (text?.nonBlank == nil) == (template == nil) {
                problems.append(
                    FieldProblem("/text", "is required unless there is a template, and cannot be combined with one"))
            }
            if template != nil, subject ?? html != nil {
                problems.append(FieldProblem("/template", "has its own subject and HTML"))
            }
            if attributes.keys.contains(where: { !(1...64).contains($0.utf8.count) }) {
                problems.append(FieldProblem("/attributes", "must have names of 1 to 64 bytes"))
            }
            return problems
        }
    }

    private struct NotificationDraft: APIModel {
        static let rules = NotificationTemplate.rules.merging([
            "values": FieldRule(.text(0...1_600), standard: [:], count: 0...50)
        ]) { $1 }
        .filter { ["text", "subject", "html", "values"].contains($0.key) }
        let text: String
        let subject: String?
        let html: String?
        let values: [String: String]
    }

    private struct NotificationPreview: APIModel {
        static let rules = [
            "variables": FieldRule(note: "The values that the template uses."),
            "problem": FieldRule(note: "Why it would not be sent with these values."),
            "parts": FieldRule(note: "As SMS. Absent if it is too long for that."),
            "isUnicode": FieldRule(note: "A part then holds 70 characters, not 160."),
        ]
        let variables: [String]
        var problem: String?
        var text: String?
        var subject: String?
        var html: String?
        var characters: Int?
        var parts: Int?
        var isUnicode: Bool?
    }

    private static let mode = "api"

    let outbox: Outbox
    private var services: Services { outbox.services }

    var routes: [Route] {
        [
            Route(
                .post, "/notifications", "Send an SMS or a mail; with an Idempotency-Key, at most once",
                access: .permission(.sendNotifications), statuses: [202], handler: send),
            Route(.get, "/notifications/{id}", "Read the result of a message", access: .permission(.sendNotifications))
            { call, user in
                guard let attempt = try await AttemptStore(services.database).attempt(call["id"]),
                    attempt.mode == Self.mode, user.sees(attempt.division)
                else {
                    throw Problem.notFound("such notification")
                }
                return attempt
            },
            Route(
                .post, "/notification-previews", "Fill a template, and count its SMS parts",
                access: .permission(.readCampaigns), handler: preview),
        ]
    }

    @Sendable private func send(_ call: Call, _ user: Principal, _ input: NewNotification) async throws -> Attempt {
        guard let context = try await outbox.directory.account(input.account), context.isUsable(by: user) else {
            throw Problem.invalid("/account", "names no SMS number or mailbox that you may use")
        }
        var attempt: NewAttempt
        do { attempt = NewAttempt(try await outbox.sender(input.account).channel, mode: Self.mode) } catch let failure
            as ChannelFailure
        {
            throw Problem.conflict("\(failure)")
        }
        let address = try await outbox.ledger.stores.address(input.to, country: nil, at: "/to")
        guard address.contains("@") == (attempt.channel == .email) else {
            throw Problem.invalid("/to", "is not an address of the account's channel")
        }
        let repeats = try RepeatedNotifications(input.content, to: address, from: user, services)
        attempt.id = call.idempotencyKey.map { String("\(user.id) \($0)".digest.prefix(32)) } ?? repeats.newID()
        let queueDivision = try await check(input, context, user)
        attempt.address = address
        attempt.sender = context.account.ownAddress
        attempt.tag = input.tag
        attempt.queue = input.queue ?? context.account.routing.queue
        attempt.division = context.account.division ?? queueDivision
        var notice = ChannelNotice(id: attempt.id, to: address, content: try await content(of: input, attempt, user))
        notice.queue = attempt.queue
        notice.replySeconds = 3_600 * Double(input.replyHours)
        notice.isSensitive = input.sensitive
        notice.attributes = input.attributes
        notice.attributes["notification"] = "api"
        notice.attributes["tag"] = input.tag
        let parcel = Outbox.Parcel(
            account: context.key, notice: notice,
            expiresAt: services.now + (input.expiresInSeconds.map { Double($0) } ?? Outbox.lifetime),
            extendedExpiry: input.expiresInSeconds == nil ? services.now + Outbox.longestLifetime : nil,
            lists: input.doNotContactLists, ignoredLists: input.ignoredDoNotContactLists,
            divisions: attempt.division == nil ? user.divisions : nil, times: input.callableTimes,
            timeZone: input.timeZone)
        let stored = try await services.database.transaction { transaction -> Attempt? in
            if call.idempotencyKey == nil, let earlier = try await repeats.earlier(in: transaction) {
                return try await AttemptStore(transaction).attempt(earlier)
            }
            if try await NewAttempt.insert([attempt], now: services.now, in: transaction) > 0 {
                try await outbox.add(parcel, campaign: nil, in: transaction)
            }
            return try await AttemptStore(transaction).attempt(attempt.id)
        }
        guard let stored, stored.address ?? address == address else {
            throw Problem.invalid("/to", "differs from the first request with this Idempotency-Key")
        }
        return stored
    }

    /// Checks the references, and returns the division of the queue.
    private func check(_ input: NewNotification, _ context: ChannelContext, _ user: Principal) async throws -> String? {
        let lists = [
            ("doNotContactLists", input.doNotContactLists),
            ("ignoredDoNotContactLists", input.ignoredDoNotContactLists),
        ]
        let references = lists.flatMap { field, ids in
            ids.enumerated().map { ("do-not-contact-lists/\($1)", "/\(field)/\($0)") }
        }
        for (name, pointer) in references
            + (input.callableTimes.map { [("callable-times/\($0)", "/callableTimes")] } ?? [])
        {
            guard let division = try await services.division(ofDocument: name), user.sees(division) else {
                throw Problem.invalid(pointer, "names none that you may use")
            }
        }
        let id = input.queue ?? context.account.routing.queue
        let cluster = services.cluster.client(forChannel: MessageCampaigns.name)
        let queue = try await cluster.ifPresent { try await $0.queue(id) }
        let division = queue?.division?.nonBlank
        guard let queue, input.queue == nil || user.sees(division) else {
            throw Problem.invalid("/queue", "names no queue that you may use")
        }
        guard queue.mediaTypes?.contains(MediaType(rawValue: context.account.mediaType)) != false else {
            throw Problem.invalid("/queue", "does not take the conversation type \(context.account.mediaType)")
        }
        return division
    }

    private func content(
        of input: NewNotification, _ attempt: NewAttempt, _ user: Principal
    ) async throws -> NoticeContent {
        let isMail = attempt.channel == .email
        let link =
            isMail && input.unsubscribe
            ? UnsubscribeLink(address: attempt.address ?? "", campaign: nil).url(services) : nil
        var content = NoticeContent(
            text: input.text ?? "", subject: isMail ? input.subject : nil, html: isMail ? input.html : nil)
        content.addUnsubscribeLink(link, in: nil, services.catalogue)
        if let id = input.template {
            guard let template = try await outbox.templates.document(id, in: services.database),
                user.sees(template.division)
            else {
                throw Problem.invalid("/template", "names no template that you may use")
            }
            let composer = try Composer(template, for: attempt.channel)
            do { content = try composer.content(input.values, unsubscribeURL: link, services.catalogue) } catch {
                throw Problem.invalid("/values", "do not fill the template. \(error)")
            }
        }
        guard !isMail || content.subject != nil else {
            throw Problem.invalid(input.template == nil ? "/subject" : "/template", "must give the email a subject")
        }
        if let excess = Composer.excess(of: content, on: attempt.channel) {
            throw Problem.invalid("/text", "cannot be sent. \(excess)")
        }
        return content
    }

    @Sendable private func preview(
        _ call: Call, _ user: Principal, _ draft: NotificationDraft
    ) throws -> NotificationPreview {
        let template = NotificationTemplate(
            name: "", subject: draft.subject, text: draft.text, html: draft.html, division: nil)
        guard template.problems().isEmpty else { throw Problem.invalid(template.problems()) }
        let composer = try Composer(template, for: .email)
        let names = Set(
            composer.references.compactMap { $0.path[0] == "contact" ? $0.path.dropFirst().first : $0.path[0] })
        var preview = NotificationPreview(variables: names.subtracting([Composer.unsubscribeName]).sorted())
        do {
            let content = try composer.content(
                draft.values,
                unsubscribeURL: names.contains(Composer.unsubscribeName)
                    ? "\(services.settings.apiURL)/unsubscribe/example" : nil, services.catalogue)
            let length = Composer.excess(of: content, on: .sms) == nil ? SMSLength(content.text) : nil
            preview.text = content.text
            preview.subject = content.subject
            preview.html = content.html
            preview.characters = content.text.unicodeScalars.count
            preview.parts = length?.parts
            preview.isUnicode = length?.isUnicode
        } catch {
            preview.problem = "\(error)"
        }
        return preview
    }
}
