import AppCore
import Channels
import Foundation

/// Fetches the new mail of a hosted mailbox, and leaves it on the server.
struct IMAPPoller {
    /// libcurl 7.88 counts the rest of a response again for each line, and fails at 300 kB: from about 85 lines.
    private static let pageSize = 50
    private static let pageLimit = 10_000
    /// A poll starts no further fetch after this long.
    private static let timeLimit = Duration.seconds(40)
    /// With the channel's back-off, a mail that cannot be fetched holds up the others for about four minutes.
    private static let attemptLimit = 8

    private let mailbox: Mailbox
    private let context: ChannelContext
    private var services: Services { context.services }

    init(_ mailbox: Mailbox, _ context: ChannelContext) {
        self.mailbox = mailbox
        self.context = context
    }

    func test() async throws -> String {
        let count = try await IMAPClient.using(mailbox, context) { $1.count }
        return "Signed in by IMAP; \(mailbox.imapFolder) has \(count) \(count == 1 ? "mail" : "mails")."
    }

    /// Returns false if more mail is waiting.
    func poll() async throws -> Bool {
        let database = services.database
        let began = Date()
        guard var cursor = try await IMAPCursor.read(for: mailbox, id: context.id, in: database) else { return true }
        return try await IMAPClient.using(mailbox, context) { client, folder in
            cursor.adopt(folder)
            let listed = try await newest(in: folder, client, cursor)
            let deadline = ContinuousClock.now + Self.timeLimit
            for summary in listed where cursor.wants(summary) {
                guard .now < deadline else { return false }
                // Counted first, so that a mail that crashes the parser is given up too.
                cursor.failures += 1
                try await cursor.save(in: database)
                let isGivenUp = cursor.failures > Self.attemptLimit
                let mail = try await isGivenUp ? notice(of: summary, in: folder) : fetch(summary, in: folder, client)
                cursor.failures = 0
                try await cursor.save(in: database)
                try await MailIntake(services).take(mail, for: mailbox, id: context.id)
                cursor.pass(summary.uid)
                try await cursor.save(in: database)
            }
            cursor.complete(upTo: listed.last?.uid ?? 0, at: began)
            try await cursor.save(in: database)
            return true
        }
    }

    /// Lists the end of the folder, by UID. It pages backwards, so that a deletion meanwhile makes it skip nothing.
    private func newest(
        in folder: IMAPSyntax.FolderState, _ client: IMAPClient, _ cursor: IMAPCursor
    ) async throws -> [IMAPSyntax.Summary] {
        guard folder.nextUID != cursor.last + 1 else { return [] }
        var listed: [IMAPSyntax.Summary] = []
        for end in stride(from: folder.count, to: 0, by: -Self.pageSize) {
            guard listed.count < Self.pageLimit * Self.pageSize else {
                throw ChannelFailure.unavailable(
                    "The folder has over \(listed.count) new mails. Move some of them away.")
            }
            let page = try await client.summaries(ofPositions: max(1, end - Self.pageSize + 1)...end)
            listed += page
            if !page.contains(where: cursor.wants) || page.contains(where: { $0.uid <= cursor.last }) { break }
        }
        return listed.sorted { $0.uid < $1.uid }
    }

    private func fetch(
        _ summary: IMAPSyntax.Summary, in folder: IMAPSyntax.FolderState, _ client: IMAPClient
    ) async throws -> ArrivedMail {
        let megabytes = services.settings.mail.maximumMegabytes
        let content = try await client.content(of: summary.uid, validity: folder.validity, limit: megabytes << 20)
        var mail = try await ArrivedMail(content.bytes, now: summary.arrival ?? services.now)
        if !content.isWhole {
            mail.note =
                "[This mail is cut off after \(megabytes) MB. The whole mail is in the mailbox at the provider.]"
        }
        return mail
    }

    private func notice(of summary: IMAPSyntax.Summary, in folder: IMAPSyntax.FolderState) async throws -> ArrivedMail {
        let text = """
            Message-ID: <\(folder.validity).\(summary.uid)@imap.invalid>
            Subject: A mail cannot be fetched

            [A mail of \(summary.size) bytes that arrived at \(summary.arrival?.ISO8601Format() ?? "an unknown time") \
            cannot be fetched. Read it in the mailbox at the provider.]
            """
        return try await ArrivedMail(Array(text.utf8), now: services.now)
    }
}
