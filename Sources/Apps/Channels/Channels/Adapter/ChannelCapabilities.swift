import AppCore
import Foundation
import MessageStore
import TandemSDK

package enum Visibility: String, Choice {
    case `private`, `public`
}

/// The content that an account can send. The composer offers only this.
package struct ChannelCapabilities: APIModel {
    package enum Initiation: String, Choice {
        case never, withOptIn, always
    }

    package static let rules = [
        "messages": FieldRule(note: "Private messages, if it has any."),
        "posts": FieldRule(note: "Public replies, if it has any."),
        "windowHours": FieldRule(note: "Private messages are allowed for this long after the customer's last one."),
        "templates": FieldRule(note: "Whether it has templates, which are also allowed outside the window."),
        "initiation": FieldRule(note: "Whether an agent can write first."),
    ]

    package let messages: ContentLimits?
    package let posts: ContentLimits?
    package let windowHours: Int?
    package let templates: Bool
    package let initiation: Initiation

    package init(
        messages: ContentLimits?, posts: ContentLimits? = nil, windowHours: Int? = nil, templates: Bool = false,
        initiation: Initiation = .withOptIn
    ) {
        self.messages = messages
        self.posts = posts
        self.windowHours = windowHours
        self.templates = templates
        self.initiation = initiation
    }

    func limits(for visibility: Visibility) -> ContentLimits? { visibility == .public ? posts : messages }

    /// Returns when the reply window closes, or nil if the channel has none.
    func windowEnd(after lastMessage: Date?) -> Date? {
        windowHours.map { hours in lastMessage.map { $0 + Double(hours) * 3_600 } ?? Date(timeIntervalSince1970: 0) }
    }
}

package struct ContentLimits: APIModel {
    package static let rules = [
        "textLength": FieldRule(note: "In Unicode code points."),
        "fileTypes": FieldRule(
            note: "Content types, or patterns such as image/* and */*. With JPEG, other pictures are converted."),
        "quickReplies": FieldRule(note: "More or longer ones are sent as a numbered list."),
        "stickers": FieldRule(note: "Whether a WebP file of 512 × 512 pixels is sent as a sticker."),
    ]

    package let textLength: Int
    package let fileTypes: [String]
    package let fileBytes: Int
    package let fileCount: Int
    package let quickReplies: Int
    package let labelLength: Int
    package let cards: Bool
    package let stickers: Bool

    package init(
        textLength: Int, fileTypes: [String] = [], fileBytes: Int = Attachments.sizeLimit, fileCount: Int = 10,
        quickReplies: Int = 0, labelLength: Int = 80, cards: Bool = false, stickers: Bool = false
    ) {
        self.textLength = textLength
        self.fileTypes = fileTypes
        self.fileBytes = fileBytes
        self.quickReplies = quickReplies
        self.labelLength = labelLength
        self.cards = cards
        self.stickers = stickers
        self.fileCount = fileTypes.isEmpty ? 0 : fileCount
    }

    func takes(_ contentType: String) -> Bool {
        [contentType, "\(contentType.prefix { $0 != "/" })/*", "*/*"].contains(where: fileTypes.contains)
    }

    /// Returns why this content cannot be sent.
    func refusal(text: String, files: [StoredFile]) -> String? {
        let length = text.unicodeScalars.count
        guard length <= textLength else {
            return "The text has \(length) characters, and this channel allows \(textLength)."
        }
        guard files.count <= fileCount else {
            return fileCount == 0
                ? "This channel cannot send files." : "This channel allows \(fileCount) files at most."
        }
        for file in files {
            guard takes(file.contentType) else {
                return "This channel cannot send files of the type \(file.contentType)."
            }
            guard file.size <= fileBytes else { return "This channel allows files of up to \(fileBytes / 1_000) kB." }
        }
        return nil
    }

    /// Adds to a message's plain text the images of cards without buttons. If it is too long, the cards lose their texts.
    func completing(_ plainText: String, of cards: [Card]) -> String {
        let images = cards.filter(\.buttons.isEmpty).compactMap(\.imageUrl)
        let text = ([plainText] + images).joined(separator: "\n")
        guard text.unicodeScalars.count > textLength else { return text }
        return cards.reduce(plainText) { text, card in
            card.text.map { text.replacing("\(card.title)\n\($0)", with: card.title) } ?? text
        }
    }

    func shows(_ replies: [QuickReply], _ offered: [Card]) -> Bool {
        let labels = replies.map(\.label) + offered.flatMap(\.buttons).map(\.label)
        return replies.count <= quickReplies && (offered.isEmpty || cards)
            && labels.allSatisfy { $0.utf16.count <= labelLength }
    }
}

/// A message that the provider has approved for use outside the reply window.
package struct MessageTemplate: APIModel {
    package static let rules = [
        "text": FieldRule(note: "With {{name}} for each of the parameters."),
        "isMarketing": FieldRule(note: "Campaigns do not send it to customers who have turned off marketing."),
    ]

    package let name: String
    package let language: String
    package let text: String
    package let parameters: [String]
    package let isMarketing: Bool

    package init(name: String, language: String, text: String, parameters: [String], isMarketing: Bool) {
        self.name = name
        self.language = language
        self.text = text
        self.parameters = parameters
        self.isMarketing = isMarketing
    }
}
