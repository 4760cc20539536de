import CZlib
import Foundation
import TableFiles
import TextFiles

/// The addresses in a sitemap or a sitemap index (sitemaps.org), as XML or as lines of text, also compressed.
package struct Sitemap: Codable, Sendable {
    package struct Parsing: PageTask {
        package typealias Output = PageOutcome<Sitemap?>

        package func parse(_ content: [UInt8]) throws(TextFileError) -> Sitemap? { try Sitemap(content) }
    }

    /// Packed or unpacked.
    package static let byteLimit = 16 << 20
    private static let addressLimit = 50_000
    private static let gzipMark: [UInt8] = [0x1F, 0x8B]

    package private(set) var pages: [WebAddress] = []
    package private(set) var sitemaps: [WebAddress] = []

    /// Returns nil if the bytes are no sitemap.
    package init?(_ given: [UInt8]) throws(TextFileError) {
        let bytes = given.starts(with: Self.gzipMark) ? try Self.unpacked(given) : given
        var rest = bytes.drop { $0 <= 32 || $0 >= 0x80 }
        let start = String(decoding: rest.prefix(2_048), as: UTF8.self)
        if start.hasPrefix("http") {
            pages = String(decoding: rest, as: UTF8.self).split(whereSeparator: \.isNewline).prefix(Self.addressLimit)
                .compactMap { WebAddress(String($0)) }
            return
        }
        guard start.contains(/<(\w+:)?(urlset|sitemapindex)[\s>\/]/) else { return nil }
        do {
            try read(
                XMLPart { count in
                    defer { rest = rest.dropFirst(count) }
                    return Array(rest.prefix(count))
                })
        } catch {
            throw TextFileError("the sitemap is not well-formed XML")
        }
    }

    /// Reads within limits of memory and time, and blocks the thread.
    package static func read(_ bytes: [UInt8]) throws -> Sitemap? {
        try Parsing().read(bytes, isPacked: bytes.starts(with: gzipMark))
    }

    /// The `loc` of a picture or a video lies deeper than that of its page.
    private mutating func read(_ part: XMLPart) throws(TextFileError) {
        var path: [String] = []
        while pages.count + sitemaps.count < Self.addressLimit, let events = try part.next() {
            for event in events {
                switch event {
                case .start(let element): path.append(element.name)
                case .end(let name, let text):
                    path.removeLast()
                    guard name == "loc", path.count == 2, let address = WebAddress(text) else { continue }
                    if path[1] == "sitemap" { sitemaps.append(address) } else { pages.append(address) }
                }
            }
        }
    }

    private static func unpacked(_ packed: [UInt8]) throws(TextFileError) -> [UInt8] {
        var output = [UInt8](repeating: 0, count: byteLimit)
        let count: Int? = packed.withUnsafeBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                withUnsafeTemporaryAllocation(of: z_stream.self, capacity: 1) { memory in
                    memory.initialize(repeating: z_stream())
                    guard let stream = memory.baseAddress,
                        inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
                    else { return nil }
                    defer { inflateEnd(stream) }
                    stream.pointee.next_in = input.baseAddress
                    stream.pointee.avail_in = UInt32(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(output.count)
                    return inflate(stream, Z_FINISH) == Z_STREAM_END ? Int(stream.pointee.total_out) : nil
                }
            }
        }
        guard let count else {
            throw TextFileError("the sitemap is damaged, or larger than \(byteLimit >> 20) MB when unpacked")
        }
        return Array(output[..<count])
    }
}
