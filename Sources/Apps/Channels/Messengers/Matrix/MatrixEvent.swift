import AppCore
import Channels
import Foundation
import JSONDocuments

/// Reads one event of a room's timeline. Homeservers do not validate its content.
package struct MatrixEvent {
    static let types: JSONValue = [
        "m.room.message", "m.room.encrypted", "m.room.member", "m.sticker", "m.reaction", "m.call.invite",
        "m.poll.start", "org.matrix.msc3381.poll.start",
    ]

    private let event: JSONValue

    package init(_ event: JSONValue) { self.event = event }

    var isEncrypted: Bool { event["type"] == "m.room.encrypted" }
    var time: Date { Date(timeIntervalSince1970: (event["origin_server_ts"]?.number ?? 0) / 1_000) }

    /// A change of the display name is also a `join`, and does not count.
    func isJoin(of user: String) -> Bool {
        event["type"] == "m.room.member" && event["state_key"]?.text == user
            && event["content"]?["membership"] == "join"
            && event["unsigned"]?["prev_content"]?["membership"] != "join"
    }

    /// Nil for a change of state and for a deleted message.
    package var message: IncomingMessage? {
        guard let id = event["event_id"]?.text, let sender = event["sender"]?.text, event["state_key"] == nil,
            let content = event["content"], content.members?.isEmpty == false
        else { return nil }
        var message = IncomingMessage(externalId: id, from: sender, text: "")
        switch event["type"]?.text {
        case "m.room.message": Self.read(content, into: &message)
        case "m.sticker": message.text = "[Sticker: \(Self.body(of: content))]"
        case "m.call.invite": message.text = "[The customer tried to call. This channel has no calls.]"
        case "m.reaction":
            message.text = "[Reaction: \(content["m.relates_to"]?["key"]?.text ?? "")]"
            message.allowsAutomaticResponse = false
        case "m.room.encrypted":
            message.text =
                "[This message is encrypted and cannot be read. The customer must use a room without encryption.]"
            message.allowsAutomaticResponse = false
        default: break
        }
        if message.text.nonBlank == nil, message.files.isEmpty { message.text = IncomingMessage.unknownContent }
        return message
    }

    private static func read(_ content: JSONValue, into message: inout IncomingMessage) {
        let body = body(of: content)
        message.allowsAutomaticResponse = content["msgtype"] != "m.notice"
        if content["m.relates_to"]?["rel_type"] == "m.replace" {
            message.text = "[Edited] \(content["m.new_content"]?["body"]?.text ?? body)"
        } else if let url = content["url"]?.text {
            // The body is a caption only if the file has another name.
            let name = content["filename"]?.text ?? body
            let type = content["info"]?["mimetype"]?.text ?? "application/octet-stream"
            message.files = [.remote(reference: url, name: name, contentType: type)]
            message.text = name == body ? "" : body
        } else if let place = content["geo_uri"]?.text {
            message.text = "[Location: \(body), \(place)]"
        } else {
            message.text = content["msgtype"] == "m.emote" ? "* \(body)" : body
        }
    }

    /// Removes the quotation that older clients put before a reply.
    private static func body(of content: JSONValue) -> String {
        let body = content["body"]?.text ?? ""
        guard content["m.relates_to"]?["m.in_reply_to"] != nil, body.hasPrefix("> <") else { return body }
        let lines = body.split(separator: "\n", omittingEmptySubsequences: false).drop { $0.hasPrefix(">") }
        return lines.joined(separator: "\n").nonBlank ?? body
    }
}
