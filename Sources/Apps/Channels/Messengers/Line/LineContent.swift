import AppCore
import Channels
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore
import TandemSDK

/// Writes LINE's message objects.
enum LineContent {
    static let textLength = 5_000
    static let buttonLength = 40
    private static let quickReplyLength = 20
    /// LINE counts a request as one message.
    private static let messagesPerRequest = 5
    /// A picture is its own preview, for which LINE allows this size.
    private static let previewBytes = 1_000_000
    static let pictures = PictureLimits(types: ["image/jpeg", "image/png"], bytes: previewBytes)
    private static let previewPath = "/line/video-preview.png"
    /// A black PNG of 480 × 270 pixels.
    private static let preview =
        "iVBORw0KGgoAAAANSUhEUgAAAeAAAAEOAQAAAAB54fnKAAAAJklEQVR42u3BAQ0A"
        + "AADCoPdPbQ8HFAAAAAAAAAAAAAAAAAAAAPBpQFYAAQ1vQpAAAAAASUVORK5CYII="

    /// A video needs a preview, on which LINE draws the play button.
    static let previewRoute = Route(standard: .get, previewPath) { _ in
        Response(200, Array(Data(base64Encoded: preview) ?? Data()), type: "image/png")
    }

    /// Returns the messages of each request. The text comes first, because only a request's first id is stored.
    static func requests(
        text: String, quoting quoteToken: String?, files: [JSONValue], cards: [Card], replies: [QuickReply]
    ) -> [[JSONValue]] {
        let pieces = text.pieces(ofAtMost: textLength).filter { $0.nonBlank != nil }
        var messages = pieces.enumerated().map { Self.text($1, quoting: $0 == 0 ? quoteToken : nil) } + files
        if !cards.isEmpty {
            let carousel: JSONValue = ["type": "carousel", "contents": .list(cards.map(bubble))]
            messages.append(flex(carousel, summary: cards.map(\.title)))
        }
        let buttons = replies.map { Card.Button($0.label, payload: $0.payload) }
        if messages.isEmpty || buttons.contains(where: { $0.label.utf16.count > quickReplyLength }) {
            let menu: JSONValue = ["type": "bubble", "body": box(buttons.map(button))]
            if !buttons.isEmpty { messages.append(flex(menu, summary: buttons.map(\.label))) }
        } else if !buttons.isEmpty, let members = messages.popLast()?.members {
            let items = buttons.map { button -> JSONValue in ["type": "action", "action": action(button)] }
            messages.append(.object(members + [.init("quickReply", ["items": .list(items)])]))
        }
        return stride(from: 0, to: messages.count, by: messagesPerRequest).map {
            Array(messages[$0...].prefix(messagesPerRequest))
        }
    }

    /// Returns a picture or a video. LINE has no message for other files, which are sent as links.
    static func file(_ file: StoredFile, at link: String, apiURL: String) -> JSONValue {
        func media(_ type: String, preview: String) -> JSONValue {
            ["type": .text(type), "originalContentUrl": .text(link), "previewImageUrl": .text(preview)]
        }
        if ["image/jpeg", "image/png"].contains(file.contentType), file.size <= previewBytes {
            return media("image", preview: link)
        }
        return file.contentType == "video/mp4"
            ? media("video", preview: apiURL + previewPath) : text("\(file.name)\n\(link)", quoting: nil)
    }

    private static func text(_ text: String, quoting quoteToken: String?) -> JSONValue {
        .fields(["type": "text", "text": .text(text), "quoteToken": quoteToken.map(JSONValue.text)])
    }

    /// - Parameter summary: is shown in notifications and in the list of chats.
    private static func flex(_ contents: JSONValue, summary: [String]) -> JSONValue {
        ["type": "flex", "altText": .text(summary.joined(separator: ", ").storable(200)), "contents": contents]
    }

    private static func bubble(_ card: Card) -> JSONValue {
        var lines: [JSONValue] = [["type": "text", "text": .text(card.title), "weight": "bold", "wrap": true]]
        if let text = card.text?.nonBlank { lines.append(["type": "text", "text": .text(text), "wrap": true]) }
        let image = card.imageUrl.map { url -> JSONValue in
            [
                "type": "image", "url": encoded(url), "size": "full", "aspectRatio": "20:13", "aspectMode": "cover",
            ]
        }
        let footer = card.buttons.isEmpty ? nil : box(card.buttons.map(button))
        return .fields(["type": "bubble", "hero": image, "body": box(lines), "footer": footer])
    }

    private static func box(_ contents: [JSONValue]) -> JSONValue {
        ["type": "box", "layout": "vertical", "spacing": "sm", "contents": .list(contents)]
    }

    private static func button(_ button: Card.Button) -> JSONValue {
        ["type": "button", "height": "sm", "adjustMode": "shrink-to-fit", "action": action(button)]
    }

    private static func action(_ button: Card.Button) -> JSONValue {
        let label = JSONValue.text(button.label)
        guard let payload = button.payload else {
            return ["type": "uri", "label": label, "uri": encoded(button.url ?? "")]
        }
        return ["type": "postback", "label": label, "data": .text(payload), "displayText": label]
    }

    /// LINE accepts only percent-encoded addresses.
    private static func encoded(_ url: String) -> JSONValue { .text(URL(string: url)?.absoluteString ?? url) }
}
