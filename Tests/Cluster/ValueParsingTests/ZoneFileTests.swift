import NodeIO
import Primitives
import Testing

/// Tests/EndToEnd/cluster/cases/test_time_zones.py compares real files with Python's zoneinfo.
@Suite struct ZoneFileTests {
    /// A file with one transition, in 1970, and one offset, zero.
    private func file(rule: String) -> [UInt8] {
        let counts: [UInt8] = [0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1]
        let header: [UInt8] = Array("TZif3".utf8) + [UInt8](repeating: 0, count: 27) + counts
        let blocks: [UInt8] = [12, 16].flatMap { header + [UInt8](repeating: 0, count: $0) }
        return blocks + "\n\(rule)\n".utf8
    }

    private func offset(_ rule: String, month: Int64, day: Int64, second: Int64) throws -> Int64 {
        let offsets = try #require(ZoneFile.offsets(in: file(rule: rule)))
        let time = try #require(CivilTime(year: 2_028, month: month, day: day)).seconds + second
        return offsets.wallClock(at: Instant(microseconds: time * 1_000_000)).seconds - time
    }

    @Test func `every form of a day counts the leap day as specified`() throws {
        let starts: [(String, Int64, Int64)] = [
            ("J60/0", 3, 1), ("59/0", 2, 29), ("M2.5.2/0", 2, 29), ("M2.5.3/-24", 2, 22),
        ]
        for (start, month, day) in starts {
            #expect(try offset("GMT0<+01>,\(start),M10.5.0", month: month, day: day, second: -1) == 0)
            #expect(try offset("GMT0<+01>,\(start),M10.5.0", month: month, day: day, second: 0) == 3_600)
        }
    }

    @Test func `daylight saving time can last all year`() {
        #expect(ZoneFile.offsets(in: file(rule: "GMT0BST,0/0,J365/25")) == ZoneOffsets(before: 3_600))
    }

    @Test func `a damaged file is refused, or gives offsets that can be stored`() throws {
        let bytes = file(rule: "GMT0BST-1:00,M3.5.0/1,J300/26:30:15")
        for length in bytes.indices { #expect(ZoneFile.offsets(in: Array(bytes.prefix(length))) == nil) }
        let accepted = mutations(of: [bytes], count: 3_000, seed: 3).compactMap(ZoneFile.offsets)
        #expect(accepted.count > 100)
        for offsets in accepted { #expect(try ZoneOffsets(decoding: offsets.encoded) == offsets) }
    }
}
