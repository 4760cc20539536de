import AppCore
import Channels
import JSONDocuments
import MessageStore
import TandemSDK
import TextAnalysis

/// A business number on the WhatsApp Cloud API.
struct WhatsAppNumber: GraphAccount, FormattingAccount {
    static let channel = "whatsapp"
    static let info = KindInfo(
        channelPath: "whatsapp-numbers", title: "WhatsApp numbers", singular: "WhatsApp number",
        description: "A business number on the WhatsApp Cloud API, with files, buttons and templates.")
    static let rules = graphRules(
        token: "A system user's permanent token.",
        [
            "number": FieldRule(.text(3...30), title: "Phone number", note: "With its country code, as +4930123456."),
            "phoneNumberId": FieldRule(.text(1...40), title: "Phone number ID", note: "From the Meta app's API setup."),
            "businessAccountId": FieldRule(
                .text(1...40), title: "Business account ID",
                note: "The WhatsApp Business account that has the number."),
            "listLabel": FieldRule(.text(1...20), note: "On the button that opens a menu's list.", standard: "Choose"),
            "consentKeywords": FieldRule(standard: [:]),
        ])
    private static let office = "application/vnd.openxmlformats-officedocument"
    private static let fileTypes = [
        "image/jpeg", "image/png", "application/pdf", "text/plain", "\(office).wordprocessingml.document",
        "\(office).spreadsheetml.sheet", "video/mp4", Sticker.contentType,
    ]
    private static let imageBytes = 5 << 20
    /// A business account has up to 6,000 templates.
    private static let pageSize = 200
    private static let pageLimit = 60

    let name: String
    let number: String
    let phoneNumberId: String
    let businessAccountId: String
    let accessToken: String?
    let appSecret: String?
    let verifyToken: String?
    let apiUrl: String
    let listLabel: String
    let consentKeywords: ConsentKeywords
    let routing: ChannelRouting
    let division: String?
    let sendingLimits: SendingLimits?

    var objectID: String { phoneNumberId }
    var ownAddress: String { Self.normalized(number) ?? number }
    var defaultLimits: SendingLimits { SendingLimits(perMinute: 80 * 60) }
    var refusesInReceipts: Bool { true }
    var markup: ChatMarkup { .whatsApp }
    var pictures: PictureLimits { PictureLimits(types: ["image/jpeg", "image/png"], bytes: Self.imageBytes) }
    var keywords: ConsentKeywords? { consentKeywords }
    var capabilities: ChannelCapabilities {
        let limits = ContentLimits(
            textLength: WhatsAppContent.textLength, fileTypes: Self.fileTypes, quickReplies: WhatsAppContent.rowCount,
            labelLength: WhatsAppContent.rowLength, cards: true, stickers: true)
        return ChannelCapabilities(messages: limits, windowHours: 24, templates: true)
    }

    static func normalized(_ address: String) -> String? { WhatsAppAddress.normalized(address) }

    func problems() -> [FieldProblem] {
        let ids = problems(ofIDs: ["phoneNumberId": phoneNumberId, "businessAccountId": businessAccountId])
        let isNumber = Self.normalized(number)?.first == "+"
        return isNumber ? ids : ids + [FieldProblem("/number", "must be a phone number with + and its country code")]
    }

    func contact(of address: String, _ context: ChannelContext) -> NewConversation.Contact {
        WhatsAppAddress.isUserID(address) ? .init(handle: "\(Self.channel):\(address)") : .init(phone: address)
    }

    func testConnection(_ context: ChannelContext) async throws -> String {
        let found = try await client(context).get(phoneNumberId, ["fields": "display_phone_number,verified_name"])
        let registered = WhatsAppAddress.ofSender(found.string("display_phone_number")?.filter(\.isNumber) ?? "")
        guard registered == ownAddress else {
            throw ChannelFailure.rejected("The phone number ID belongs to \(registered), not to \(ownAddress).")
        }
        try await client(context).requireSubscription(of: businessAccountId, named: "business account")
        return "Connected to \(found.string("verified_name") ?? name) at \(ownAddress)."
    }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        let recipient = message.inReplyTo?.details["recipient"] ?? message.to
        func part(_ content: @escaping @Sendable () async throws -> WhatsAppContent) -> OutgoingPart {
            OutgoingPart { _ in
                let request = try await content().request(to: recipient)
                let response = try await client(context).post("\(phoneNumberId)/messages", .json(request))
                return response.items("messages").first?.string("id")
            }
        }
        if let choice = message.options.template {
            let content = try WhatsAppTemplate.content(
                name: choice.name, language: choice.language, values: choice.parameters)
            return [part { content }]
        }
        guard !message.files.contains(where: { $0.contentType.hasPrefix("image/") && $0.size > Self.imageBytes }) else {
            throw ChannelFailure.rejected("WhatsApp allows images of up to \(Self.imageBytes >> 20) MB.")
        }
        for file in message.files where file.contentType == Sticker.contentType {
            try await checkSticker(file, context)
        }
        let files = message.files.map { file in part { try await upload(file, context) } }
        let texts = WhatsAppContent.messages(
            text: message.text, cards: message.cards, replies: message.quickReplies, listLabel: listLabel)
        return files + texts.map { content in part { content } }
    }

    func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8] {
        let media: JSONValue
        do {
            media = try await client(context).get(reference, ["phone_number_id": phoneNumberId], about: .other)
        } catch ChannelFailure.rejected(let reason) {
            // Meta has one error for a file that has expired and for one that the token may not read.
            throw ChannelFailure.deferred(reason)
        }
        guard let url = media.string("url") else { throw ChannelFailure.deferred("WhatsApp gave no address for it.") }
        return try await context.download(url, headers: client(context).authorization)
    }

    func templates(_ context: ChannelContext) async throws -> [MessageTemplate] {
        var templates: [MessageTemplate] = []
        var query = ["fields": "name,language,status,category,components", "limit": "\(Self.pageSize)"]
        for _ in 0..<Self.pageLimit {
            let page = try await client(context).get("\(businessAccountId)/message_templates", query)
            templates += page.items("data").compactMap(WhatsAppTemplate.read)
            guard page.string("paging.next") != nil, let cursor = page.string("paging.cursors.after") else { break }
            query["after"] = cursor
        }
        return templates.sorted { ($0.name, $0.language) < ($1.name, $1.language) }
    }

    private func checkSticker(_ file: StoredFile, _ context: ChannelContext) async throws {
        guard let sticker = try await context.sticker(in: file) else {
            throw ChannelFailure.rejected(
                "WhatsApp sends WebP only as a sticker of \(Sticker.side) × \(Sticker.side) pixels. "
                    + "Send this picture as PNG or JPEG.")
        }
        let kilobytes = sticker.isAnimated ? 500 : 100
        guard file.size <= kilobytes << 10 else {
            throw ChannelFailure.rejected(
                "WhatsApp allows \(sticker.isAnimated ? "animated" : "static") stickers of up to \(kilobytes) KB.")
        }
    }

    private func upload(_ file: StoredFile, _ context: ChannelContext) async throws -> WhatsAppContent {
        let form = ProviderBody.multipart(
            ["messaging_product": "whatsapp", "type": file.contentType], file: file, as: "file",
            content: try await context.content(of: file))
        let id = try await client(context).post("\(phoneNumberId)/media", form).at("id")
        if file.contentType == Sticker.contentType { return WhatsAppContent(type: "sticker", value: ["id": id]) }
        if let type = ["image", "video"].first(where: { file.contentType.hasPrefix("\($0)/") }) {
            return WhatsAppContent(type: type, value: ["id": id])
        }
        return WhatsAppContent(type: "document", value: ["id": id, "filename": .text(file.name)])
    }
}
