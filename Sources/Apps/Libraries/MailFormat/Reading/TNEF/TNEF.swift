import CGMime
import Foundation

/// The content of `winmail.dat`, in which Outlook sends the files and the body of a rich-text mail (MS-OXTNEF).
struct TNEF {
    private enum Kind: Int {
        case messageClass = 0x8008
        case body = 0x800C
        case fileContent = 0x800F
        case fileTitle = 0x8010
        case fileStart = 0x9002
        case messageProperties = 0x9003
        case fileProperties = 0x9005
        case codePage = 0x9007
    }

    /// The attributes of the message or of one file, each with its header and checksum.
    private typealias Attributes = [Kind: ArraySlice<UInt8>]

    static let signature: [UInt8] = [0x78, 0x9F, 0x3E, 0x22]
    /// An attribute has a level, an id and a length before its value, and a checksum after it.
    private static let headerSize = 9
    private static let checksumSize = 2
    /// An embedded object starts with the id of its interface.
    private static let interfaceSize = 16
    private static let placeholderLimit = 1_000
    private static let charsets = [
        20_127: "us-ascii", 20_866: "koi8-r", 21_866: "koi8-u", 50_220: "iso-2022-jp", 51_932: "euc-jp",
        51_949: "euc-kr", 54_936: "gb18030", 65_001: "utf-8",
    ]

    private(set) var text: String?
    private(set) var html: String?
    private(set) var attachments: [MailAttachment] = []
    /// Whether a body may have been missed.
    private(set) var lacksProperties = false
    private let charset: String?

    /// Returns nil unless the bytes are a mail, and all of its files can be read.
    /// A meeting request or a contact has its content in other properties.
    init?(_ bytes: [UInt8], fileLimit: Int) {
        guard let (message, files) = Self.attributes(in: bytes, fileLimit: fileLimit) else { return nil }
        charset = Self.value(message[.codePage]).map { Self.charset(ofCodePage: $0.littleEndian) }
        guard string(Self.value(message[.messageClass]))?.lowercased().contains(".note") != false else { return nil }
        guard let lists = MAPIDecoding.decode([message[.messageProperties]] + files.map { $0[.fileProperties] }),
            let properties = lists.first
        else { return nil }
        for (file, list) in zip(files, lists.dropFirst()) {
            guard let attachment = attachment(file, list) else { return nil }
            attachments.append(attachment)
        }
        let htmlCharset = properties[.internetCodePage].map { Self.charset(ofCodePage: $0[...].littleEndian) }
        html = string(properties[.html]?[...], as: htmlCharset)
        text = string(properties[.body]?[...]) ?? string(Self.value(message[.body]))
        if text == nil, html == nil {
            text = properties.rtf.map { RichText.text(of: Array($0)) }.flatMap { $0.isEmpty ? nil : $0 }
        }
        lacksProperties = text == nil && html == nil && !properties.isComplete
    }

    static func charset(ofCodePage number: Int) -> String {
        charsets[number] ?? ((28_591...28_605).contains(number) ? "iso-8859-\(number - 28_590)" : "cp\(number)")
    }

    /// Returns nil if an attribute is cut off or damaged.
    private static func attributes(in bytes: [UInt8], fileLimit: Int) -> (Attributes, [Attributes])? {
        guard bytes.starts(with: signature) else { return nil }
        var message = Attributes()
        var files: [Attributes] = []
        var rest = bytes.dropFirst(signature.count + 2)
        // Some gateways append line ends.
        while rest.first == 1 || rest.first == 2 {
            let size = headerSize + rest.dropFirst(5).littleEndian + checksumSize
            guard size <= rest.count else { return nil }
            let attribute = rest.prefix(size)
            rest = rest.dropFirst(size)
            guard let kind = Kind(rawValue: attribute.dropFirst().prefix(2).littleEndian) else { continue }
            let sum = value(attribute)?.reduce(0) { $0 &+ Int($1) } ?? 0
            // Old versions of Outlook write a wrong checksum for the class.
            guard sum & 0xFFFF == attribute.suffix(checksumSize).littleEndian || kind == .messageClass else {
                return nil
            }
            if attribute.first == 1 {
                message[kind] = attribute
            } else {
                if kind == .fileStart || files.isEmpty { files.append([:]) }
                guard files.count <= fileLimit else { return nil }
                files[files.count - 1][kind] = attribute
            }
        }
        guard rest.allSatisfy({ $0 <= 32 }), !message.isEmpty || !files.isEmpty else { return nil }
        // The type decides which of the library's handlers gets an attribute.
        let lists = [message[.messageProperties]] + files.map { $0[.fileProperties] }
        return lists.allSatisfy { $0?.dropFirst(3).starts(with: [6, 0]) != false } ? (message, files) : nil
    }

    private static func value(_ attribute: ArraySlice<UInt8>?) -> ArraySlice<UInt8>? {
        attribute?.dropFirst(headerSize).dropLast(checksumSize)
    }

    private func attachment(_ file: Attributes, _ properties: MAPIProperties) -> MailAttachment? {
        let names = [properties[.longFileName]?[...], Self.value(file[.fileTitle]), properties[.displayName]?[...]]
        var name = names.compactMap { string($0)?.singleLine }.first ?? "attachment"
        var type = string(properties[.contentType]?[...])?.lowercased().prefix { $0 != ";" && $0 > " " } ?? ""
        guard var content = properties[.object]?[...] ?? Self.value(file[.fileContent]) else { return nil }
        if content.dropFirst(Self.interfaceSize).starts(with: Self.signature) {
            content = Self.mail(around: content.dropFirst(Self.interfaceSize), subject: name)[...]
            name = "\(name.prefix(100).replacing("/", with: "-")).eml"
            type = "message/rfc822"
        } else if !properties.isComplete, content.count < Self.placeholderLimit, properties[.longFileName] == nil {
            // Outlook puts a short notice in the place of an attached mail, which is then among the unread properties.
            return nil
        }
        // Card numbers are masked in files of these types.
        let suffix = name.lowercased().split(separator: ".").last ?? ""
        let usual = ["txt": "text/plain", "htm": "text/html", "html": "text/html", "eml": "message/rfc822"][suffix]
        return MailAttachment(
            name: name, contentType: type.contains("/") ? String(type) : String(usual ?? "application/octet-stream"),
            contentId: string(properties[.contentId]?[...])?.singleLine, encoded: content,
            encoding: GMIME_CONTENT_ENCODING_DEFAULT)
    }

    /// Wraps an attached Outlook message as a mail, which is read like any other.
    private static func mail(around stream: ArraySlice<UInt8>, subject: String) -> [UInt8] {
        let header = [
            "Subject: \(subject.prefix(200))", "MIME-Version: 1.0",
            "Content-Type: application/ms-tnef; name=winmail.dat",
            "Content-Transfer-Encoding: base64", "", "",
        ]
        return Array(header.joined(separator: "\r\n").utf8)
            + Data(stream).base64EncodedData(options: .lineLength76Characters)
    }

    /// Returns nil for blank text.
    private func string(_ bytes: ArraySlice<UInt8>?, as label: String? = nil) -> String? {
        let text = bytes.map { Charset.decode(Array($0.prefix { $0 != 0 }), as: label ?? charset).text }
        return text?.allSatisfy(\.isWhitespace) == false ? text : nil
    }
}
