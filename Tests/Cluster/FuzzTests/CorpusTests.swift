import Foundation
import FuzzTargets
import Primitives
import Testing

/// Everything that fuzzing has kept, and a little that nobody has seen yet.
@Suite struct CorpusTests {
    private static let corpus = URL.currentDirectory().appending(path: "Tests/Fuzz/Corpus")

    /// Random only with `FUZZ_SECONDS`. A finding names its seed, and `FUZZ_FROM` begins with it again.
    private static let first: UInt64 =
        ProcessInfo.processInfo.environment["FUZZ_FROM"].flatMap(UInt64.init)
        ?? (share > Duration.zero ? UInt64.random(in: 0..<1 << 40) : 0)

    #if DEBUG
        private static let count: UInt64 = 2_000
    #else
        private static let count: UInt64 = 10_000
    #endif

    /// `FUZZ_SECONDS` for all readers together: each goes on beyond its count until its share is over.
    private static let share =
        Duration.seconds(ProcessInfo.processInfo.environment["FUZZ_SECONDS"].flatMap(Int.init) ?? 0)
        / FuzzTarget.all.count

    private static func inputs(of target: FuzzTarget) throws -> [(name: String, bytes: [UInt8])] {
        let folder = corpus.appending(path: target.name)
        return try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted().map {
            ($0, Array(try Data(contentsOf: folder.appending(path: $0))))
        }
    }

    @Test(arguments: FuzzTarget.all.map(\.name)) func `what was kept is read without a finding`(name: String) throws {
        let target = try #require(FuzzTarget.named(name))
        let inputs = try Self.inputs(of: target)
        #expect(inputs.count >= 10, "\(name) has a corpus")
        for input in inputs {
            #expect(throws: Never.self, "\(name)/\(input.name)") { try target.run(input.bytes) }
        }
    }

    @Test(.timeLimit(.minutes(5)), arguments: FuzzTarget.all.map(\.name))
    func `what is a little different is, too`(name: String) throws {
        let target = try #require(FuzzTarget.named(name))
        let inputs = try Self.inputs(of: target).map(\.bytes)
        let end = ContinuousClock.now + Self.share
        for seed in Self.first... {
            guard seed < Self.first + Self.count || ContinuousClock.now < end else { break }
            var random = SeededRandom(seed: seed)
            let bytes = Self.mutated(&random, inputs)
            #expect(throws: Never.self, "\(name), seed \(seed)") { try target.run(bytes) }
        }
    }

    /// One input, or the beginning of one and the end of another, with a few bytes changed, doubled or gone.
    private static func mutated(_ random: inout SeededRandom, _ inputs: [[UInt8]]) -> [UInt8] {
        func place(_ bytes: [UInt8]) -> Int { Int(random.next() % UInt64(bytes.count + 1)) }
        var bytes = inputs[Int(random.next() % UInt64(inputs.count))]
        if random.chance(300) {
            let other = inputs[Int(random.next() % UInt64(inputs.count))]
            bytes = Array(bytes.prefix(place(bytes)) + other.suffix(place(other)))
        }
        for _ in 0...(random.next() % 4) {
            let at = place(bytes)
            switch random.next() % 5 {
            case 0: bytes.insert(UInt8(truncatingIfNeeded: random.next()), at: at)
            case 1 where at < bytes.count: bytes[at] = UInt8(truncatingIfNeeded: random.next())
            case 2 where at < bytes.count: bytes[at] ^= 1 << UInt8(random.next() % 8)
            case 3 where at < bytes.count: bytes[at] = [0, 1, 0x7F, 0x80, 0xFF][Int(random.next() % 5)]
            default: bytes.removeSubrange(at..<min(bytes.count, at + Int(random.next() % 9)))
            }
        }
        return Array(bytes.prefix(FuzzTarget.inputLimit))
    }
}
