import AppCore
import Channels
import Foundation
import MailFormat
import MessageStore

/// The parts of a mail that the transcript leaves out.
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
    static let imageLimit = 8 << 20

    static let rules = [
        "html": FieldRule(note: "As the sender wrote it: sanitize it before you show it. Absent above 2 MiB."),
        "images": FieldRule(note: "The targets of cid: URLs, up to 8 MiB in all."),
        "inlineFiles": FieldRule(note: "The names of the message's attachments that are also among the images."),
        "signatureHtml": FieldRule(note: "The formatted signature of a sent email."),
    ]

    let html: String?
    private(set) var quotedText: String?
    private(set) var signatureHtml: String?
    private(set) var images: [InlineMailImage] = []
    private(set) var inlineFiles: [String] = []

    init(_ mail: ParsedMail) {
        html = mail.html.flatMap { $0.utf8.count <= Self.htmlLimit ? $0 : nil }
        quotedText = mail.quotedText?.storable(Self.quoteLimit)
        var remaining = Self.imageLimit
        for attachment in mail.attachments where html != nil {
            guard let id = attachment.contentId else { continue }
            add(attachment.content(), id: id, name: attachment.name, within: &remaining)
        }
        let ids = Set(images.map(\.contentId))
        findInlineFiles(mail.listedFiles.map { ($0.name, $0.isInline && $0.contentId.map(ids.contains) == true) })
    }

    /// A sent mail.
    /// - Parameter files: the attachments of its message.
    init(html: String?, signature: String?, files: [StoredFile], _ services: Services) async throws {
        self.html = html
        signatureHtml = signature
        var remaining = Self.imageLimit
        for file in files where file.size <= remaining && html?.contains("cid:\(file.id)") == true {
            guard let content = try await services.files.get(file.id) else { continue }
            add(content, id: file.id, name: file.name, within: &remaining)
        }
        let ids = Set(images.map(\.contentId))
        findInlineFiles(files.map { ($0.name, ids.contains($0.id)) })
    }

    /// Returns nil unless the content is an image of a type that runs nothing.
    static func dataURL(ofImage content: [UInt8]) -> String? {
        let type = FileType.contentType(ofReceived: content, name: "", declared: "")
        return FileType.isWebPicture(type) ? "data:\(type);base64,\(Data(content).base64EncodedString())" : nil
    }

    private mutating func add(_ content: [UInt8], id: String, name: String, within remaining: inout Int) {
        guard content.count <= remaining, let url = Self.dataURL(ofImage: content) else { return }
        remaining -= content.count
        images.append(InlineMailImage(contentId: id, name: name, url: url))
    }

    /// A name that an ordinary attachment also has is left out, so that no screen hides that attachment.
    private mutating func findInlineFiles(_ files: [(name: String, isInline: Bool)]) {
        let named = Dictionary(grouping: files) { FileType.safeName($0.name) }
        inlineFiles = named.filter { $0.value.allSatisfy(\.isInline) }.keys.sorted()
    }
}
