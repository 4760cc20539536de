import AppCore
import CardNumbers
import Channels
import ChildProcesses
import MailFormat
import MessageStore

/// Removes from a mail what must not be stored. The original is rebuilt only if there is something to remove.
extension ArrivedMail {
    /// Returns the bytes to spool. Only a mail that seems to have a card's number or code is parsed before its commit.
    /// - Parameter mailbox: the id of the mailbox whose threads the mail may continue.
    static func masked(_ bytes: [UInt8], for mailbox: String, _ services: Services) async throws -> [UInt8] {
        let isSuspect = try await FileWork.forSize(bytes.count).run {
            try CardSuspicion().performWithinLimits(on: bytes) ?? true
        }
        guard isSuspect else { return bytes }
        let mail = try await ArrivedMail(bytes, now: services.now)
        let trail = try await mail.cardTrail {
            try await ConfigurationStore<Mailbox>(services).document(mailbox).map {
                ChannelContext($0, id: mailbox, services)
            }
        }
        return try await mail.masked(services, after: trail).original
    }

    /// Returns the trail of the mail's thread. It reads nothing unless earlier mails could change the masking.
    func cardTrail(in mailbox: () async throws -> ChannelContext?) async throws -> CardTrail {
        guard parsed.replySubject.mayAnswer,
            try await FileWork.forSize(parsed.newText.utf8.count).run({ CardMask().dependsOnEarlier(parsed.newText) }),
            let context = try await mailbox(), let account = context.account as? Mailbox,
            let thread = try await MailThreads(account, context).thread(of: parsed)
        else { return CardTrail() }
        return try await context.cardTrail(ofThread: thread)
    }

    /// A mail with much text is masked in a child process. If that exceeds its limits, the long parts are withheld.
    func masked(_ services: Services, after trail: CardTrail = CardTrail()) async throws -> ArrivedMail {
        let masking = MailMasking(after: trail)
        var result = try await FileWork.forSize(original.count).run {
            masking.perform(on: original, parsed, budget: ChildLimits.bytesInProcess)
        }
        guard result.mail != nil, try await services.cardMask().isEnabled else { return self }
        if result.isOverBudget {
            result = try await FileWork.masking.run { try masking.performInChild(on: original) } ?? result
        }
        guard let masked = result.mail else { return self }
        return try await ArrivedMail(self, replacedBy: Array(masked))
    }

    /// Returns the mail without the files that the virus scanner refuses, and with a note on each.
    /// - Throws: ``VirusScanner/Unavailable``. A mail of only text needs no scanner.
    func scanned(_ services: Services) async throws -> ArrivedMail {
        guard let scanner = VirusScanner(services), parsed.isIncomplete || !parsed.attachments.isEmpty else {
            return self
        }
        var rebuilt = RebuiltMail(original, parsed)
        var notes: [String] = []
        for (index, part) in parsed.attachments.enumerated() {
            guard let note = try await scanner.scan(part.content()).note(onFile: part.name) else { continue }
            rebuilt.removeAttachment(at: index)
            notes.append(note)
        }
        // The original can have more than the parser has read. A rebuilt one has only the scanned files.
        if notes.isEmpty {
            let verdict = try await scanner.scan(original)
            guard verdict != .clean else { return self }
            if parsed.isIncomplete || verdict != .tooLarge { notes += [verdict.note(onFile: Self.fileName) ?? ""] }
        }
        var mail = try await ArrivedMail(self, replacedBy: rebuilt.bytes)
        if !notes.isEmpty { mail.note = ([note].compactMap(\.self) + notes.prefix(20)).joined(separator: "\n") }
        return mail
    }

    /// Returns a mail that must not be parsed, or only the verdict on it if the scanner refuses it.
    func scannedAsWhole(_ services: Services) async throws -> ArrivedMail {
        guard let note = try await VirusScanner(services)?.scan(original).note(onFile: Self.fileName) else {
            return self
        }
        var mail = self
        mail.original = Array(note.utf8)
        return mail
    }

    init(_ mail: ArrivedMail, replacedBy bytes: [UInt8]) async throws {
        self = mail
        original = bytes
        parsed = try await ParsedMail.read(bytes)
    }
}
