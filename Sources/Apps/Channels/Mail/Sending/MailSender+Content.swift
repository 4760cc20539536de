import AppCore
import Channels
import Foundation
import HTMLText
import MailFormat
import MessageStore

/// The body, the pictures and the history of a conversation's mail.
extension MailSender {
    /// Refuses HTML with a picture that is none of the mail's images.
    func requirePictures(of message: OutgoingMessage) async throws {
        for source in try await html(of: message)?.pictures ?? [] {
            let file = message.files.first { PictureCopy.original(of: $0.id) == source.contentId }
            guard file?.contentType.hasPrefix("image/") == true else {
                throw ChannelFailure.rejected(
                    "The picture “\(source.prefix(60))” is not an image among the email's files. Insert it again.")
            }
        }
    }

    func compose(
        _ message: OutgoingMessage, _ mail: OutgoingMail, answering target: ReceivedMessage?, in conversation: String,
        at time: Date? = nil
    ) async throws -> ComposedMail {
        var composed = envelope(mail.messageId, at: time)
        composed.to = mail.heading.to
        composed.cc = mail.heading.cc
        composed.subject = mail.heading.subject
        composed.text = message.text
        composed.isAutomatic = message.agent == nil
        if let details = target?.details {
            let ids = "\(details["references"] ?? "")\n\(details["messageId"] ?? "")"
            composed.references = ids.split(separator: "\n").map(String.init)
            composed.inReplyTo = mail.heading.action == .forward ? nil : details["messageId"]
        } else {
            let earlier = try await OutgoingMail.list(
                in: conversation, before: mail.number, limit: Self.historyLimit, services.database)
            composed.references = earlier.map(\.messageId)
            composed.inReplyTo = earlier.last?.messageId
        }
        try await addContent(of: message, to: &composed)
        if let signature = mail.signature {
            var formatted: SafeHTML?
            if let stored = try await OutgoingMail.signatureHTML(of: mail.number, in: conversation, services.database) {
                formatted = try await SafeHTML.read(stored, keepsLayout: true)
            }
            composed.sign(signature, formatted: formatted)
        }
        return composed
    }

    /// Quotes or forwards a received mail, on a thread that may block.
    func adding(_ original: StoredFile, to mail: ComposedMail, isForward: Bool) async throws -> ComposedMail {
        let content = try await context.content(of: original)
        let zone = try await services.timeZone()
        return try await FileWork.forSize(content.count).run {
            var composed = mail
            let parsed = try MailReading.mail(in: content)
            guard isForward else {
                composed.quote(parsed, zone: zone)
                return composed
            }
            let forwarded = try MailForwarding(in: mail, zone: zone).forward(content, parsed)
            composed = forwarded ?? mail
            if forwarded == nil || parsed.isIncomplete || (parsed.text.isEmpty && parsed.attachments.isEmpty) {
                composed.files.append(.init(name: original.name, contentType: original.contentType, content: content))
            }
            return composed
        }
    }

    private func html(of message: OutgoingMessage) async throws -> SafeHTML? {
        guard let stored = message.options.mail?.html else { return nil }
        return try await SafeHTML.read(stored, keepsLayout: false)
    }

    /// Embeds the files that the HTML shows, and attaches the others.
    private func addContent(of message: OutgoingMessage, to composed: inout ComposedMail) async throws {
        var files: [String: ComposedMail.File] = [:]
        for file in message.files {
            let content = try await context.content(of: file)
            files[PictureCopy.original(of: file.id)] = .init(
                name: file.name, contentType: file.contentType, content: content)
        }
        if let html = try await html(of: message) { composed.append(html) { files.removeValue(forKey: $0) } }
        composed.files = message.files.compactMap { files[PictureCopy.original(of: $0.id)] }
    }
}
