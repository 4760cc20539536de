import Alerts
import AppCore
import Channels
import Foundation
import JSONDocuments
import MailFormat

/// Fetches a mailbox's new mail through Graph, one request at a time, and leaves it there.
///
/// Graph lists changes in no order, so a round is listed to its end before its mails are fetched, oldest first.
struct GraphPoller {
    private static let pageSize = 200
    private static let reviewPageSize = 500
    private static let reviewInterval: TimeInterval = 15 * 60
    /// A poll starts no further request after this long.
    private static let timeLimit = Duration.seconds(40)
    /// The pauses double from a minute, so a mail is given up after about four hours. It holds up no other.
    private static let attemptLimit = 8

    private let graph: GraphMailbox
    private var mailbox: Mailbox { graph.mailbox }
    private var services: Services { graph.context.services }

    init(_ mailbox: Mailbox, _ context: ChannelContext) { graph = GraphMailbox(mailbox, context) }

    /// Returns false if more mail is waiting.
    func poll() async throws -> Bool {
        let deadline = ContinuousClock.now + Self.timeLimit
        guard let cursor = try await GraphCursor.read(for: mailbox, id: graph.context.id, in: services.database) else {
            return true
        }
        guard try await list(cursor, until: deadline) else { return false }
        let root = try await graph.root()
        let listedAt = services.now
        while let item = try await cursor.next(dueBy: listedAt, in: services.database) {
            guard .now < deadline else { return false }
            try await take(item, at: "\(root)/messages/\(FormEncoding.escape(item.id))", cursor)
        }
        try await review(cursor)
        return true
    }

    /// Lists one page of the recent mail, if a review is due. With immutable ids a delta can miss a mail, as one that
    /// has left the folder and returned. The next poll fetches those that are new.
    private func review(_ cursor: GraphCursor) async throws {
        let isDue = cursor.reviewedAt.map { services.now >= $0 + Self.reviewInterval } ?? true
        guard isDue || cursor.reviewLink != nil else { return }
        do {
            let url =
                if let link = cursor.reviewLink { link } else {
                    try await graph.listStart(since: cursor.earliest, pageSize: Self.reviewPageSize)
                }
            let page = try await graph.request("GET", url).json
            let mails = page.items(at: "value").compactMap(Self.mail)
            try await cursor.add(reviewed: mails, next: page["@odata.nextLink"]?.text, services)
        } catch let refusal as GraphRefusal {
            // The link may never work again, so the next review starts anew.
            if !refusal.isThrottled { try await cursor.add(reviewed: [], next: nil, services) }
            throw refusal.failure
        }
    }

    /// Returns whether the round is complete.
    private func list(_ cursor: GraphCursor, until deadline: ContinuousClock.Instant) async throws -> Bool {
        let began = Date()
        var link = cursor.link
        var mayRestart = link != nil
        while .now < deadline {
            let page: JSONValue
            do {
                let url = if let link { link } else { try await graph.deltaStart() }
                page = try await graph.request("GET", url, pageSize: Self.pageSize).json
            } catch let refusal as GraphRefusal {
                // The token has expired, or its folder was replaced. The stored ids keep mail from arriving again.
                guard mayRestart, refusal.isExpiredDelta || refusal.status == 404 else { throw refusal.failure }
                link = nil
                mayRestart = false
                continue
            }
            let more = page["@odata.nextLink"]?.text
            guard let next = more ?? page["@odata.deltaLink"]?.text, let entries = page["value"]?.list else {
                throw ChannelFailure.unavailable("Microsoft's list of changes cannot be read.")
            }
            try await cursor.add(entries.compactMap(Self.mail), next: next, services)
            guard more != nil else {
                try await cursor.complete(at: began, in: services.database)
                return true
            }
            link = next
        }
        return false
    }

    /// Returns nil for a removal and for a change of the read mark, which have no time.
    private static func mail(_ entry: JSONValue) -> (id: String, receivedAt: Date)? {
        guard let id = entry["id"]?.text, id.utf8.count <= 1_000, let text = entry["receivedDateTime"]?.text,
            let time = try? Date("\(text.prefix(19))Z", strategy: .iso8601)
        else { return nil }
        return (id, time)
    }

    private func take(_ item: GraphCursor.Item, at url: String, _ cursor: GraphCursor) async throws {
        let database = services.database
        var fetched: ArrivedMail?
        if item.failures < Self.attemptLimit {
            // Counted first, so that a mail that crashes the parser is given up too.
            let retry = services.now + TimeInterval(60 << item.failures)
            try await cursor.set(item, failures: item.failures + 1, due: retry, in: database)
            do {
                guard let mail = try await wholeMail(item, at: url) else {
                    let nextPoll = services.now + TimeInterval(mailbox.pollSeconds)
                    return try await cursor.set(item, failures: item.failures, due: nextPoll, in: database)
                }
                fetched = mail
            } catch let refusal as GraphRefusal where refusal.code == "ErrorItemNotFound" {
                return try await cursor.remove(item, in: database)
            } catch let refusal as GraphRefusal where refusal.code == "ErrorMimeContentConversionFailed" {
                fetched = nil
            } catch let refusal as GraphRefusal {
                if refusal.isThrottled || refusal.failure.failureClass == .account {
                    try await cursor.set(item, failures: item.failures, due: services.now, in: database)
                }
                throw refusal.failure
            }
            try await cursor.set(item, failures: item.failures, due: services.now, in: database)
        }
        let mail = if let fetched { fetched } else { try await notice(of: item) }
        try await MailIntake(services).take(mail, for: mailbox, id: graph.context.id)
        try await cursor.set(item, failures: 0, due: nil, in: database)
        // The mark is for people who look into the mailbox. Nothing depends on it.
        if fetched != nil { _ = try? await graph.request("PATCH", url, body: .json(["isRead": true])) }
    }

    /// Returns nil while Defender scans the mail's files.
    private func wholeMail(_ item: GraphCursor.Item, at url: String) async throws -> ArrivedMail? {
        var mail = try await fetch(item, at: url)
        var isPlaceholder = ExchangePlaceholder.matches(mail.parsed)
        // The files can also have their own names and no content. Then only Graph's list shows the scan.
        if !isPlaceholder, mail.parsed.attachments.contains(where: \.isEmpty) {
            let files = try await graph.request("GET", "\(url)/attachments?$select=name").json["value"]?.list ?? []
            isPlaceholder = files.contains { ExchangePlaceholder.matches(fileName: $0["name"]?.text ?? "") }
            // The scan may have ended between the two requests.
            if !isPlaceholder { return try await fetch(item, at: url) }
        }
        guard isPlaceholder else { return mail }
        mail.note = ExchangePlaceholder.note
        return ExchangePlaceholder.mayBeReplaced(receivedAt: item.receivedAt) ? nil : mail
    }

    private func fetch(_ item: GraphCursor.Item, at url: String) async throws -> ArrivedMail {
        let megabytes = services.settings.mail.maximumMegabytes
        let response = try await graph.request("GET", "\(url)/$value", contentLimit: megabytes << 20)
        var mail = try await ArrivedMail(response.body, now: item.receivedAt)
        if response.isTruncated { mail.note = ArrivedMail.cutOffNote(megabytes: megabytes) }
        return mail
    }

    private func notice(of item: GraphCursor.Item) async throws -> ArrivedMail {
        let text = """
            Message-ID: <\(item.id.digest)@graph.invalid>
            Subject: A mail cannot be fetched

            [A mail that arrived at \(item.receivedAt.ISO8601Format()) cannot be fetched. Read it in Outlook.]
            """
        return try await ArrivedMail(Array(text.utf8), now: services.now)
    }
}
