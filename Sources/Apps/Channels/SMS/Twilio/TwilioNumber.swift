import AppCore
import Channels
import Foundation
import JSONDocuments
import MessageStore

/// A number at Twilio, or at a provider with the same HTTP interface.
struct TwilioNumber: SMSAccount {
    static let info = KindInfo(
        channelPath: "twilio-numbers", title: "Twilio numbers", singular: "Twilio number",
        description: "Text and picture messages through Twilio or a compatible provider.")
    static let rules = numberRules([
        "accountSid": FieldRule(.identifier, title: "Account SID"),
        "authToken": FieldRule(.text(1...200), note: "It also verifies the provider's webhook calls.", isSecret: true),
        "messagingServiceSid": FieldRule(
            .identifier, title: "Messaging service SID", note: "If the number belongs to a messaging service."),
        "mms": FieldRule(title: "Send pictures (MMS)", note: "The number must support MMS.", standard: false),
        "pollSeconds": FieldRule(
            .integer(0...3_600), title: "Check for missed messages (seconds)",
            note: "Fetches messages whose webhook call failed. 0 turns it off.", standard: 60),
        "apiUrl": FieldRule(.text(1...500), title: "API address", standard: "https://api.twilio.com"),
    ])
    /// The error code for a recipient who has sent STOP.
    static let unsubscribed = 21_610
    private static let queueFull = 21_611

    let name: String
    let number: String
    let accountSid: String
    let authToken: String?
    let messagingServiceSid: String?
    let mms: Bool
    let pollSeconds: Int
    let apiUrl: String
    let consentKeywords: ConsentKeywords
    let routing: ChannelRouting
    let division: String?

    var endpoints: [String: String?] { ["apiUrl": apiUrl] }
    var requiredSecrets: [String: String?] { ["authToken": authToken] }
    var hasWebhook: Bool { true }
    var isPolled: Bool { pollSeconds > 0 }
    var accountURL: String { "\(apiUrl)\(apiUrl.hasSuffix("/") ? "" : "/")2010-04-01/Accounts/\(accountSid)" }

    var capabilities: ChannelCapabilities {
        let types = mms ? ["image/jpeg", "image/png", "image/gif", "video/mp4"] : []
        return .init(messages: ContentLimits(textLength: Self.textLimit, fileTypes: types, fileBytes: 5_000_000))
    }

    private var authorization: [String: String] {
        ["Authorization": "Basic " + Data("\(accountSid):\(authToken ?? "")".utf8).base64EncodedString()]
    }

    func problems() -> [FieldProblem] { numberProblems }

    func testConnection(_ context: ChannelContext) async throws -> String {
        let account = try await call(".json", context)
        guard let status = account["status"]?.text else {
            throw ChannelFailure.rejected("The response describes no account. Check the API address.")
        }
        guard status == "active" else { throw ChannelFailure.rejected("The account is \(status).") }
        return "Connected to the account \(account["friendly_name"]?.text ?? accountSid)."
    }

    /// Each picture is a message of its own, because the size limit applies to a whole message.
    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        try requireNumber(message.to)
        var forms = message.text.pieces(ofAtMost: Self.textLimit).filter { $0.nonBlank != nil }.map { ["Body": $0] }
        for (index, file) in message.files.enumerated() {
            if index == forms.count { forms.append([:]) }
            forms[index]["MediaUrl"] = try context.link(to: file, of: message)
        }
        var envelope = ["From": ownAddress, "To": message.to, "StatusCallback": context.webhookURL]
        envelope["MessagingServiceSid"] = messagingServiceSid
        return forms.map { content in
            let body = ProviderBody.form(envelope.merging(content) { $1 })
            return OutgoingPart { _ in
                guard let id = try await call("/Messages.json", body: body, context)["sid"]?.text else {
                    throw ChannelFailure.rejected("The provider's response names no message. Check the API address.")
                }
                return id
            }
        }
    }

    func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8] {
        let isProvider = OutboundClient.origin(of: reference) == OutboundClient.origin(of: apiUrl)
        return try await context.download(reference, headers: isProvider ? authorization : [:])
    }

    /// - Parameter path: follows the account's URL.
    func call(_ path: String, body: ProviderBody? = nil, _ context: ChannelContext) async throws -> JSONValue {
        let response = try await context.request(
            body == nil ? "GET" : "POST", accountURL + path, headers: authorization, body: body)
        let content = response.json
        if response.isSuccess { return content }
        guard let number = content["code"]?.number, let code = Int(exactly: number) else {
            throw ChannelFailure(response)
        }
        let reason = "\(content["message"]?.text ?? "The provider refused the request") (error \(code))"
        switch code {
        case Self.unsubscribed: throw ChannelFailure.optedOut
        case Self.queueFull: throw ChannelFailure.unavailable(reason)
        default: throw ChannelFailure(response, reason: reason)
        }
    }

    func incoming(_ id: String, from: String, text: String?, media: [(url: String, type: String?)]) -> IncomingMessage {
        var message = IncomingMessage(externalId: id, from: Self.normalized(from) ?? from, text: text ?? "")
        message.files = media.enumerated().map { index, file in
            let type = file.type ?? "application/octet-stream"
            let suffix = Self.suffixes[type] ?? String(type.drop { $0 != "/" }.dropFirst())
            return .remote(reference: file.url, name: "mms-\(index + 1).\(suffix)", contentType: type)
        }
        return message
    }

    /// The file name extensions that differ from the subtype.
    private static let suffixes = [
        "application/octet-stream": "bin", "audio/mpeg": "mp3", "text/calendar": "ics", "text/plain": "txt",
        "text/vcard": "vcf", "text/x-vcard": "vcf", "video/3gpp": "3gp", "video/quicktime": "mov",
    ]
}
