import AppCore
import Channels
import Database
import MailFormat
import MessageStore
import TandemSDK

/// Applies a conversation's redactions to its mail: to the originals, and to the subjects and quotes of later mails.
struct MailRedaction: Sendable {
    /// The detail with the number of redactions that a received mail has been checked against.
    private static let marker = "redactions"

    private let conversation: String
    private let redactions: [Redaction]
    private let services: Services

    init(_ redactions: [Redaction], of conversation: String, _ services: Services) {
        self.conversation = conversation
        self.redactions = redactions
        self.services = services
    }

    /// Returns nil if no message of the conversation is redacted.
    init?(reading conversation: String, _ services: Services) async throws {
        let cluster = services.cluster.client(forChannel: Mail.name)
        let redactions = try await cluster.ifPresent { try await $0.redactions(of: conversation) } ?? []
        guard redactions.contains(where: { $0.message != nil }) else { return nil }
        self.init(redactions, of: conversation, services)
    }

    /// Applies the redactions that their job has not reached yet, so that no mail leaves with a redacted quote.
    /// - Returns: the mail to answer, as it is now.
    static func catchUp(
        on conversation: String, answering target: ReceivedMessage?, _ services: Services
    ) async throws -> ReceivedMessage? {
        let id = target?.conversation ?? conversation
        guard let redaction = try await MailRedaction(reading: id, services) else { return target }
        try await services.database.transaction { try await redaction.apply(in: $0) }
        guard let target else { return nil }
        return try await ChannelConversation.among([id], in: services.database).first?
            .received(number: target.number, in: services.database) ?? target
    }

    /// Replaces an original that a restore is about to store, if it is older than a redaction.
    static func willRestore(file: String, content: [UInt8], _ services: Services) async throws {
        guard let id = try await ReceivedParts.conversation(ofOriginal: file, having: marker, services.database),
            let redaction = try await MailRedaction(reading: id, services),
            let shown = try await redaction.shown(services.database)
        else { return }
        try await services.database.transaction { transaction in
            for var mail in try await ReceivedParts.all(in: id, transaction) where mail.details["original"] == file {
                try await redaction.rebuild(&mail, from: (content, false), shown, in: transaction)
                try await mail.saveDetails(in: transaction)
            }
        }
    }

    /// Safe to repeat. It reads each original once for each new redaction.
    func apply(in transaction: Transaction) async throws {
        guard let first = redactions.compactMap(\.message).min() else { return }
        let received = try await ReceivedParts.all(in: conversation, transaction)
        let sent = try await OutgoingMail.list(in: conversation, limit: .max, transaction)
        let subjects = MailSubjects(received, sent, redacted: redactions.wholeTextNumbers)
        try await OutgoingMail.redactSubjects(
            of: subjects.redacted + redactions.wholeTextNumbers, in: conversation, transaction)

        let due = received.filter { $0.details["original"] != nil && $0.details[Self.marker] != "\(redactions.count)" }
        guard !due.isEmpty, let shown = try await shown(transaction) else { return }
        for var mail in due {
            if subjects.redacted.contains(mail.number) { mail.details["subject"] = nil }
            mail.details[Self.marker] = "\(redactions.count)"
            if mail.numbers.contains(where: { $0 >= first }) { try await revise(&mail, shown, in: transaction) }
            try await mail.saveDetails(in: transaction)
        }
    }

    /// Returns a new mail of a thread without the redacted text that its subject and quotes repeat.
    static func cleaned(
        _ mail: ArrivedMail, inThread key: String, _ context: ChannelContext
    ) async throws -> ArrivedMail {
        guard !mail.isAbridged, let id = try await context.conversation(ofThread: key) else { return mail }
        do {
            return try await MailRedaction(reading: id, context.services)?.cleaned(mail) ?? mail
        } catch let error as TandemError {
            // Without the cluster, only the mail of a conversation with known redactions has to wait.
            let received = try await ReceivedParts.all(in: id, context.services.database)
            guard received.contains(where: { $0.details[marker] != nil }) else { return mail }
            throw error
        }
    }

    private func cleaned(_ mail: ArrivedMail) async throws -> ArrivedMail {
        guard !redactions.textNumbers.isEmpty, let shown = try await shown(services.database) else { return mail }
        let received = try await ReceivedParts.all(in: conversation, services.database)
        let subjects = MailSubjects(received, shown.sent, redacted: redactions.wholeTextNumbers)
        let change = OriginalChange(remaining: shown.text, removesSubject: !subjects.allows(mail.parsed.subject))
        guard let bytes = try await change.applied(to: mail.original, mail.parsed) else { return mail }
        return try await ArrivedMail(mail, replacedBy: bytes)
    }

    private typealias Shown = (messages: [Message], sent: [OutgoingMail], text: RemainingText)

    /// Returns what the conversation still shows. Quotes of sent mail also have its signature.
    private func shown(_ database: some SQLExecutor) async throws -> Shown? {
        let cluster = services.cluster.client(forChannel: Mail.name)
        guard let messages = try await cluster.ifPresent({ try await $0.messages(in: conversation, limit: .max) })
        else { return nil }
        let sent = try await OutgoingMail.list(in: conversation, limit: .max, database)
        let texts = [Redaction.placeholder] + messages.map(\.text) + sent.compactMap(\.signature)
        return (messages, sent, RemainingText(texts))
    }

    private func revise(_ mail: inout ReceivedParts, _ shown: Shown, in transaction: Transaction) async throws {
        guard let id = mail.details["original"] else { return }
        let attachments = Attachments(services)
        // It is attached because it was too complex to read in full, so it cannot be written again.
        guard !files(of: mail, shown).contains(where: { Attachments.fileID(of: $0) == id }) else {
            let isRedacted = !own(of: mail).isEmpty
            guard isRedacted || mayQuote(mail) else { return }
            for name in ["hasHtml", "hasQuoted"] { mail.details[name] = nil }
            guard isRedacted else { return }
            mail.details["original"] = nil
            return try await attachments.remove([id], from: conversation, in: transaction)
        }
        // A restore stores its files later, and calls `willRestore` for each.
        guard let stored = try await attachments.replaceableContent(of: id) else { return }
        try await rebuild(&mail, from: stored, shown, in: transaction)
    }

    private func rebuild(
        _ mail: inout ReceivedParts, from stored: (content: [UInt8], isReplaced: Bool), _ shown: Shown,
        in transaction: Transaction
    ) async throws {
        let own = own(of: mail)
        let files = files(of: mail, shown)
        guard let id = mail.details["original"], !files.contains(where: { Attachments.fileID(of: $0) == id }) else {
            return
        }
        let parsed = try await ParsedMail.read(stored.content)
        var change = OriginalChange(remaining: mayQuote(mail) ? shown.text : nil)
        change.removesText = own.wholeTextNumbers.contains(mail.number)
        change.checksOwnText = !own.textNumbers.isEmpty && !change.removesText
        change.removesSubject = mail.details["subject"] == nil
        if change.removesText || files.contains(where: { $0.redacted == true }) {
            change.removedFiles = try await removedFiles(of: parsed, isWhole: change.removesText, keeping: files)
        }
        let changed = try await change.applied(to: stored.content, parsed)
        guard let bytes = changed ?? (stored.isReplaced ? stored.content : nil) else { return }
        let rebuilt = try await ParsedMail.read(bytes)
        mail.details["original"] = try await Attachments(services).replace(id, with: bytes, in: transaction)
        if rebuilt.html == nil { mail.details["hasHtml"] = nil }
        if rebuilt.quotedText == nil { mail.details["hasQuoted"] = nil }
        for name in ["forwardedFrom", "forwardedName"] where !own.isEmpty {
            mail.details[name] = mail.details[name].flatMap { rebuilt.text.contains($0) ? $0 : nil }
        }
    }

    /// Returns the positions of the parts that the mail's messages no longer have. A redacted file has lost its name.
    /// - Parameter isWhole: also checks the small pictures that only the HTML shows.
    private func removedFiles(of mail: ParsedMail, isWhole: Bool, keeping files: [Attachment]) async throws -> [Int] {
        let kept = Dictionary(grouping: files.filter { $0.redacted != true }, by: \.name)
        let checked = mail.attachments.enumerated().filter { isWhole || mail.isListed($0.element) }
        var removed: [Int] = []
        for (name, parts) in Dictionary(grouping: checked, by: { ChannelContext.storedName($0.element.name) })
        where parts.count > kept[name]?.count ?? 0 {
            var contents: [[UInt8]] = []
            for id in (kept[name] ?? []).compactMap(Attachments.fileID) {
                if let content = try await services.files.get(id) { contents.append(content) }
            }
            removed += parts.filter { !contents.contains($0.element.content()) }.map(\.offset)
        }
        return removed
    }

    private func mayQuote(_ mail: ReceivedParts) -> Bool {
        redactions.textNumbers.contains { number in mail.numbers.contains { $0 >= number } }
    }

    private func own(of mail: ReceivedParts) -> [Redaction] {
        redactions.filter { $0.message.map(mail.numbers.contains) == true }
    }

    private func files(of mail: ReceivedParts, _ shown: Shown) -> [Attachment] {
        shown.messages.filter { mail.numbers.contains($0.number) }.flatMap(\.attachments)
    }
}
