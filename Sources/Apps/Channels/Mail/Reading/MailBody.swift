import AppCore
import Channels
import Foundation
import MailFormat
import MessageStore

/// The parts of a received mail that the transcript leaves out.
struct MailBody: APIModel {
    struct InlineMailImage: APIModel {
        static let rules = ["url": FieldRule(note: "A data: URL of a PNG, JPEG, GIF or WebP image.")]
        let contentId: String
        let name: String
        let url: String
    }

    private static let htmlLimit = 2 << 20
    private static let quoteLimit = 200_000
    /// For all inline images of one mail.
    private static let imageLimit = 8 << 20

    static let rules = [
        "html": FieldRule(note: "As the sender wrote it: sanitize it before you show it. Absent above 2 MiB."),
        "images": FieldRule(note: "The targets of cid: URLs, up to 8 MiB in all."),
    ]

    let html: String?
    let quotedText: String?
    private(set) var images: [InlineMailImage] = []

    init(_ mail: ParsedMail) {
        html = mail.html.flatMap { $0.utf8.count <= Self.htmlLimit ? $0 : nil }
        quotedText = mail.quotedText?.storable(Self.quoteLimit)
        var remaining = Self.imageLimit
        for attachment in mail.attachments where html != nil {
            guard let id = attachment.contentId else { continue }
            let content = attachment.content()
            let type = FileType.contentType(ofReceived: content, name: "", declared: "")
            guard type.hasPrefix("image/"), content.count <= remaining else { continue }
            remaining -= content.count
            let url = "data:\(type);base64,\(Data(content).base64EncodedString())"
            images.append(InlineMailImage(contentId: id, name: attachment.name, url: url))
        }
    }
}
