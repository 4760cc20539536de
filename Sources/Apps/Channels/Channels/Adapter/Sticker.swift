import MessageStore

/// A WebP picture of 512 × 512 pixels, which channels with stickers show without a frame.
package struct Sticker: Sendable, Equatable {
    package static let contentType = "image/webp"
    package static let side = 512

    package let isAnimated: Bool

    /// Reads the first chunk of the WebP container. Returns nil for any other content or size.
    package init?(_ content: [UInt8]) {
        guard content.count >= 30, content.starts(with: "RIFF".utf8), content[8...].starts(with: "WEBP".utf8) else {
            return nil
        }
        func number(_ bytes: Range<Int>) -> Int { content[bytes].reversed().reduce(0) { $0 << 8 | Int($1) } }
        let format = String(decoding: content[12..<16], as: UTF8.self)
        let size =
            switch format {
            case "VP8X": [number(24..<27) + 1, number(27..<30) + 1]
            case "VP8L": [number(21..<25) & 0x3FFF + 1, number(21..<25) >> 14 & 0x3FFF + 1]
            case "VP8 ": [number(26..<28) & 0x3FFF, number(28..<30) & 0x3FFF]
            default: [0, 0]
            }
        guard size == [Self.side, Self.side] else { return nil }
        isAnimated = format == "VP8X" && content[20] & 0x02 != 0
    }
}

extension ChannelContext {
    package func sticker(in file: StoredFile) async throws -> Sticker? {
        file.contentType == Sticker.contentType ? Sticker(try await content(of: file)) : nil
    }
}
