import AppCore
import Channels
import JSONDocuments
import TandemSDK

/// Builds the `message` objects of the Send API, each of which has either a text or one attachment.
package enum MessengerContent {
    static let replyCount = 13
    static let labelLength = 20
    private static let cardTextLength = 80

    static func file(at url: String, contentType: String) -> JSONValue {
        let type = ["image", "video", "audio"].first { contentType.hasPrefix("\($0)/") }
        return attachment(type ?? "file", ["url": .text(url)])
    }

    package static func messages(
        text: String, cards: [Card], replies: [QuickReply], _ dialect: PageDialect
    ) -> [JSONValue] {
        func texts(_ text: String) -> [JSONValue] {
            let pieces = text.pieces(ofAtMost: dialect.textLength, width: dialect.textWidth)
            return pieces.filter { $0.nonBlank != nil }.map { ["text": .text($0)] }
        }
        var shown: [JSONValue] = []
        var elements: [JSONValue] = []
        for card in cards {
            // Meta refuses a card that has only a title. A card that is cut short is also sent as text.
            let isBare = card.text == nil && card.imageUrl == nil && card.buttons.isEmpty
            let isLong = max(card.title.utf16.count, card.text?.utf16.count ?? 0) > cardTextLength
            if isBare || isLong { shown += texts(String(joining: [card.title, card.text])) }
            if !isBare { elements.append(element(card)) }
        }
        if !elements.isEmpty {
            shown.append(attachment("template", ["template_type": "generic", "elements": .list(elements)]))
        }
        guard !replies.isEmpty else { return texts(text) + shown }

        // Quick replies need a text, and disappear with the next message.
        var question = texts(text)
        let last = question.popLast() ?? ["text": "…"]
        let buttons = replies.map { reply -> JSONValue in
            ["content_type": "text", "title": .text(reply.label), "payload": .text(reply.payload)]
        }
        question.append(last.setting("quick_replies", to: .list(buttons)))
        return shown + question
    }

    private static func attachment(_ type: String, _ payload: JSONValue) -> JSONValue {
        ["attachment": ["type": .text(type), "payload": payload]]
    }

    private static func element(_ card: Card) -> JSONValue {
        let buttons = card.buttons.map { button -> JSONValue in
            if let url = button.url { return ["type": "web_url", "title": .text(button.label), "url": .text(url)] }
            return ["type": "postback", "title": .text(button.label), "payload": .text(button.payload ?? "")]
        }
        return .fields([
            "title": shortened(card.title), "subtitle": card.text.map(shortened),
            "image_url": card.imageUrl.map(JSONValue.text), "buttons": buttons.isEmpty ? nil : .list(buttons),
        ])
    }

    private static func shortened(_ text: String) -> JSONValue {
        .text(text.utf16.count <= cardTextLength ? text : text.pieces(ofAtMost: cardTextLength - 1)[0] + "…")
    }
}
