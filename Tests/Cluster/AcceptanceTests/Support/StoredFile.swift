import Foundation

/// A file as whoever finds the disk could read it: its bytes, and what its LZ4 blocks hold.
///
/// It follows docs/log-format.md and shares no code with the product. No checksum is asked: what is torn or cut off can still be read.
struct StoredFile {
    private let bytes: Data
    private let isArchive: Bool

    init(_ file: URL) throws {
        let all = try Data(contentsOf: file)
        // Most of a log file is zeros at its end. Some stay: what is sought may end with one.
        let zeros = Data(count: 65_536)
        var end = all.count
        while end >= zeros.count, all[end - zeros.count..<end] == zeros { end -= zeros.count }
        bytes = all.prefix(end + zeros.count)
        isArchive = file.lastPathComponent.contains(".arc")
    }

    var contents: [Data] {
        compressed.map { Self.decompress(Array(bytes[$0.clamped(to: 0..<bytes.count)])) } + [bytes]
    }

    func holds(anyOf sought: [Data]) -> Bool {
        contents.contains { content in sought.contains { content.range(of: $0) != nil } }
    }

    /// Where LZ4 blocks are; the last may reach beyond the end of an unfinished file.
    private var compressed: [Range<Int>] {
        if bytes.starts(with: "TDSN".utf8) {
            return blocks(from: 44 + number(at: 12) + number(at: 16), to: bytes.count, header: 16)
        }
        guard isArchive else { return records }
        let footer = max(bytes.count - 56, 0)
        guard bytes[footer...].starts(with: "TDAR".utf8) else { return blocks(from: 0, to: bytes.count, header: 12) }
        let directory = min(number(at: footer + 24), footer)
        return blocks(from: 0, to: directory, header: 12) + [directory..<footer]
    }

    /// Of a snapshot or an archive: each header begins with the raw and the stored length.
    private func blocks(from start: Int, to end: Int, header: Int) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var place = start
        while place + header < end {
            let (raw, stored) = (number(at: place), number(at: place + 4))
            place += header + stored
            if stored < raw { found.append(place - stored..<place) }
        }
        return found
    }

    /// Of the log: found by their magic, so also in spare files and behind a gap.
    private var records: [Range<Int>] {
        var found: [Range<Int>] = []
        var place = 0
        while place < bytes.count, let magic = bytes.range(of: Data("TDWL".utf8), in: place..<bytes.count) {
            let (stored, raw) = (number(at: magic.lowerBound + 8), number(at: magic.lowerBound + 12))
            let payload = magic.lowerBound + 80
            if stored < raw { found.append(payload..<payload + stored) }
            place = magic.upperBound
        }
        return found
    }

    /// A `u32`; 0 beyond the end.
    private func number(at place: Int) -> Int {
        bytes.dropFirst(place).prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
    }

    /// What an LZ4 block holds, as far as it is one.
    private static func decompress(_ block: [UInt8]) -> Data {
        var rest = block[...]
        var raw: [UInt8] = []
        func length(_ first: UInt8) -> Int {
            var sum = Int(first)
            while first == 15, let more = rest.popFirst() {
                sum += Int(more)
                if more < 255 { break }
            }
            return sum
        }
        while let token = rest.popFirst() {
            let literals = length(token >> 4)
            raw += rest.prefix(literals)
            rest = rest.dropFirst(literals)
            guard let low = rest.popFirst(), let high = rest.popFirst() else { break }
            let distance = Int(high) << 8 | Int(low)
            guard distance > 0, distance <= raw.count else { break }
            for _ in 0..<length(token & 15) + 4 { raw.append(raw[raw.count - distance]) }
        }
        return Data(raw)
    }
}
