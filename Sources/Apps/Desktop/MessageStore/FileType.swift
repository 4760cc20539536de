import AppCore
import Foundation

/// A type of file that may be attached. The name's extension selects it, and the content must match.
///
/// The type that the browser declares is ignored: it is only a guess, and differs between systems.
package struct FileType: Sendable {
    package enum Group: String, Choice {
        case images, documents, video, audio

        fileprivate var types: [FileType] {
            switch self {
            case .images: FileType.images + FileType.convertedImages
            case .documents: FileType.documents
            case .video: FileType.video
            case .audio: FileType.audio
            }
        }
    }

    package let contentType: String
    let extensions: [String]
    private let matches: @Sendable ([UInt8]) -> Bool

    private static let office = "application/vnd.openxmlformats-officedocument"
    private static let images = [
        FileType(contentType: "image/png", extensions: ["png"]) { $0.starts(with: [0x89] + "PNG\r\n\u{1A}\n".utf8) },
        FileType(contentType: "image/jpeg", extensions: ["jpg", "jpeg"]) { $0.starts(with: [0xFF, 0xD8, 0xFF]) },
        FileType(contentType: "image/gif", extensions: ["gif"]) { $0.starts(with: "GIF8".utf8) },
        FileType(contentType: "image/webp", extensions: ["webp"]) {
            $0.starts(with: "RIFF".utf8) && $0.dropFirst(8).starts(with: "WEBP".utf8)
        },
    ]
    private static let documents = [
        // PDF readers accept the header anywhere in the first kilobyte.
        FileType(contentType: "application/pdf", extensions: ["pdf"]) {
            $0.prefix(1_024).contains(Array("%PDF-".utf8))
        },
        FileType(contentType: "text/plain", extensions: ["txt"], matches: isText),
        FileType(contentType: "text/csv", extensions: ["csv"], matches: isText),
        FileType(contentType: "\(office).wordprocessingml.document", extensions: ["docx"], matches: isZip),
        FileType(contentType: "\(office).spreadsheetml.sheet", extensions: ["xlsx"], matches: isZip),
        FileType(contentType: "\(office).presentationml.presentation", extensions: ["pptx"], matches: isZip),
    ]

    /// The pictures of phones, websites and scanners that not every browser shows. See ``PictureCopy``.
    private static let convertedImages = [
        FileType(contentType: "image/avif", extensions: ["avif"]) { hasBrand($0, among: ["avif", "avis"]) },
        FileType(contentType: "image/heic", extensions: ["heic", "heif"]) {
            hasBrand($0, among: ["heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1"])
        },
        FileType(contentType: "image/tiff", extensions: ["tif", "tiff"]) {
            $0.starts(with: "II*\0".utf8) || $0.starts(with: "MM\0*".utf8)
        },
        FileType(contentType: "image/bmp", extensions: ["bmp"], matches: isBMP),
    ]
    private static let audio = [
        FileType(contentType: "audio/mpeg", extensions: ["mp3"]) { $0.starts(with: "ID3".utf8) || $0.first == 0xFF },
        FileType(contentType: "audio/wav", extensions: ["wav"]) {
            $0.starts(with: "RIFF".utf8) && $0.dropFirst(8).starts(with: "WAVE".utf8)
        },
        FileType(contentType: "audio/ogg", extensions: ["ogg", "opus"]) { $0.starts(with: "OggS".utf8) },
        FileType(contentType: "audio/mp4", extensions: ["m4a"], matches: isMPEG4),
    ]
    private static let video = [
        FileType(contentType: "video/mp4", extensions: ["mp4", "m4v"], matches: isMPEG4),
        // Older QuickTime files have no ftyp box.
        FileType(contentType: "video/quicktime", extensions: ["mov"]) { content in
            ["ftyp", "moov", "mdat", "wide", "free"].contains { content.dropFirst(4).starts(with: $0.utf8) }
        },
        FileType(contentType: "video/webm", extensions: ["webm"]) { $0.starts(with: [0x1A, 0x45, 0xDF, 0xA3]) },
    ]

    package static func extensions(of groups: [Group]) -> [String] { groups.flatMap(\.types).flatMap(\.extensions) }

    static func isPicture(_ content: [UInt8]) -> Bool { Group.images.types.contains { $0.matches(content) } }

    /// Whether every browser shows pictures of this type.
    package static func isWebPicture(_ contentType: String) -> Bool {
        images.contains { $0.contentType == contentType }
    }

    /// - Throws: a 415 ``Problem`` that names the reason.
    package static func of(
        name: String, content: [UInt8], allowing groups: [Group] = Group.allCases
    ) throws -> FileType {
        let allowed = groups.flatMap(\.types)
        func refusal(_ detail: String) -> Problem {
            Problem(415, "file-type-not-allowed", "The file type is not allowed", detail)
        }
        let suffix =
            name.contains(".") ? name.split(separator: ".", omittingEmptySubsequences: false).last?.lowercased() : nil
        guard let suffix, let named = allowed.first(where: { $0.extensions.contains(suffix) }) else {
            throw refusal(
                "This type of file is not allowed. "
                    + "Allowed types: \(allowed.flatMap(\.extensions).joined(separator: ", "))."
            )
        }
        guard !content.isEmpty else { throw refusal("The file is empty.") }
        // Images are often saved under another image type's extension.
        let candidates = named.contentType.hasPrefix("image/") ? Group.images.types : [named]
        guard let type = candidates.first(where: { $0.matches(content) }) else {
            throw refusal("The file's content does not match its extension .\(suffix).")
        }
        return type
    }

    /// Returns the type under which a customer's file of any kind is stored. Unknown types become plain downloads.
    package static func contentType(ofReceived content: [UInt8], name: String, declared: String) -> String {
        let named = try? of(name: name, content: content, allowing: [.images, .documents])
        if let known = Group.images.types.first(where: { $0.matches(content) }) ?? named { return known.contentType }
        let type = declared.prefix { $0 != ";" }.lowercased()
        let isPassive = type == "message/rfc822" || type.wholeMatch(of: #/(audio|video)/[a-z0-9.-]{1,40}/#) != nil
        return isPassive ? type : "application/octet-stream"
    }

    /// Returns the type by which a file is listed before its content is known. It is served by its content.
    package static func contentType(expected declared: String) -> String {
        let type = declared.prefix { $0 != ";" }.lowercased()
        let isShown = type == "application/pdf" || Group.images.types.contains { $0.contentType == type }
        return isShown ? type : contentType(ofReceived: [], name: "", declared: declared)
    }

    /// Returns a name without folders, control characters, or the marks that reverse text to disguise an extension.
    package static func safeName(_ name: String) -> String {
        let base = name.unicodeScalars.split { $0 == "/" || $0 == "\\" }.last.map(Array.init) ?? []
        let visible = base.filter { $0.properties.generalCategory != .control && !$0.properties.isBidiControl }
        return String(String.UnicodeScalarView(visible)).trimmingCharacters(in: .whitespaces)
    }

    /// A text can start with the same two letters, so it also checks the size of the second header.
    @Sendable static func isBMP(_ content: [UInt8]) -> Bool {
        let sizes: [UInt8] = [12, 40, 52, 56, 64, 108, 124]
        return content.starts(with: "BM".utf8) && sizes.contains { content.dropFirst(14).starts(with: [$0, 0, 0, 0]) }
    }

    /// Accepts any 8-bit encoding, and UTF-16 with a byte order mark as Windows saves it.
    @Sendable private static func isText(_ content: [UInt8]) -> Bool {
        content.starts(with: [0xFF, 0xFE]) || content.starts(with: [0xFE, 0xFF]) || !content.prefix(8_192).contains(0)
    }

    private static func hasBrand(_ content: [UInt8], among brands: [String]) -> Bool {
        brands.contains { content.dropFirst(4).starts(with: "ftyp\($0)".utf8) }
    }

    @Sendable private static func isMPEG4(_ content: [UInt8]) -> Bool { content.dropFirst(4).starts(with: "ftyp".utf8) }

    @Sendable private static func isZip(_ content: [UInt8]) -> Bool { content.starts(with: [0x50, 0x4B, 0x03, 0x04]) }
}
