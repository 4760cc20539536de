import AppCore
import Channels
import Database
import MailFormat
import MessageStore

/// Passes a mail to the channel, or to the folder of filtered mail. Each call is safe to repeat.
struct MailIntake: Sendable {
    let services: Services

    init(_ services: Services) { self.services = services }

    /// - Parameter mailbox: nil if it was deleted after the mail was accepted.
    func take(_ mail: ArrivedMail, for mailbox: Mailbox?, id: String) async throws {
        try await mail.revokeReturnedSecrets(services)
        let folder = FilteredFolder(services: services)
        guard let mailbox else { return try await folder.add(mail, .noMailbox, mailbox: id, division: nil) }
        let threads = MailThreads(mailbox, ChannelContext(mailbox, id: id, services))
        try await threads.applySpamComplaint(in: mail.parsed)
        let isOwn = try await threads.isOwn(mail.parsed)
        guard let reason = FilterReason(mail.parsed, mailbox) ?? (isOwn ? .loop : nil) else {
            return try await route(mail, to: mailbox, id: id)
        }
        let bounce = Bounce(mail.parsed)
        if let bounce { try await threads.apply(bounce, isBlock: bounce.blocks(mailbox, in: mail.parsed)) }
        let party = bounce?.recipient ?? mail.parsed.customer(at: mailbox).address
        try await folder.add(mail, reason, mailbox: id, division: mailbox.division, about: party)
    }

    func route(_ arrived: ArrivedMail, to mailbox: Mailbox, id: String, isReleased: Bool = false) async throws {
        let context = ChannelContext(mailbox, id: id, services)
        guard try await !context.hasReceived(arrived.key) else { return }
        let threads = MailThreads(mailbox, context)
        let thread = try await threads.thread(of: arrived.parsed)
        var mail = try await arrived.masked(services, after: arrived.cardTrail { context }).scanned(services)
        if let thread { mail = try await MailRedaction.cleaned(mail, inThread: thread, context) }
        var message = mail.message(to: mailbox)
        message.answeredChat = try ChatMailID.chat(among: mail.parsed.references, from: message.from, services)
        message.isScanned = VirusScanner(services) != nil
        // The answers to one chat share a thread, which keeps them in order.
        message.threadKey = thread ?? message.answeredChat.map { [from = message.from] in "\($0) \(from)" } ?? mail.key
        message.describeSender(of: mail.parsed, at: mailbox, startsThread: thread == nil)
        if let thread {
            try await message.markThirdParty(inThread: thread, context)
            try await message.keepReplyAddress(inThread: thread, at: mailbox, context)
        }
        message.limitResponses(toRelayOf: mail.parsed, context)
        if message.allowsAutomaticResponse {
            message.allowsAutomaticResponse = isReleased ? false : try await threads.allowsResponse(to: message.from)
        }
        if thread == nil { message.limitResponses(toWordingOf: mail.parsed, context) }
        let original = try await context.store(
            mail.original, name: ArrivedMail.fileName, contentType: ArrivedMail.fileType, isMasked: true)
        message.unlistedFiles = [original.id]
        message.details["original"] = original.id
        var files: [StoredFile] = []
        do {
            for part in mail.files {
                let content = part.content()
                files.append(
                    try await context.store(content, name: part.name, contentType: part.contentType, isMasked: true))
            }
        } catch {
            try? await discard(files + [original])
            throw error
        }
        message.files = (mail.isAbridged ? files + [original] : files).map(IncomingFile.stored)
        // After an error here the commit may have happened, so the files stay until they expire.
        try await context.receive(message)
    }

    private func discard(_ files: [StoredFile]) async throws {
        try await services.database.transaction {
            try await Attachments(services).deleteUnused(ids: files.map(\.id), in: $0)
        }
    }
}
