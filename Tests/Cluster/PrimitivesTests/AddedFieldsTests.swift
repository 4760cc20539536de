import Primitives
import Testing

/// Runs generated codecs of two formats against each other.
@Suite struct AddedFieldsTests {
    private static let settings = Grown.Settings(name: "a", version: 1)
    private static let newValues: [Grown.Envelope] = [
        .init(command: .configure([.init(name: "a", retries: 0, version: 1), settings], by: "b"), number: 1),
        .init(command: .configure([.init(name: "", version: .max, pauses: [.seconds(1)])], by: nil), number: 1),
        .init(command: .configure([], by: nil, at: Instant(microseconds: 5)), number: 1),
        .init(command: .configure([settings], by: nil, at: Instant(microseconds: 5)), number: 1, urgency: .high),
        .init(command: .move(ShardID(3), to: NodeID("n"), [1, 2], offset: -9), number: 1),
        .init(command: .stop, number: .max, urgency: .high),
    ]

    // The counts 254, 255 and 32,767 start with the same bytes as a marker.
    @Test(arguments: [0, 1, 254, 255, 32_767])
    func `a value without new content keeps its released bytes`(length: Int) throws {
        let name = String(repeating: "x", count: length)
        let old = Released.Envelope(command: .configure([.init(name: name, version: .max)], by: "b"), number: 9)
        let new = Grown.Envelope(command: .configure([.init(name: name, version: .max)], by: "b"), number: 9)
        #expect(new.encoded == old.encoded)
        #expect(try Grown.Envelope(decoding: old.encoded) == new)
        #expect(new.requiredFormat == .v23)
    }

    @Test(arguments: newValues)
    func `new content survives at any depth and a released decoder refuses it`(value: Grown.Envelope) throws {
        #expect(try Grown.Envelope(decoding: value.encoded) == value)
        #expect(value.requiredFormat == .v24)
        var reader = ByteReader(value.encoded + [UInt8](repeating: 0, count: 1_000))
        #expect(throws: WireError.self) { try Released.Envelope(from: &reader) }
    }

    @Test func `the markers have fixed bytes`() {
        let value = Grown.Settings(name: "a", retries: 5, version: 1)
        #expect(value.encoded == [255, 255, 255, 255, 127, 1] + Self.settings.encoded + [5])
        let command = Grown.Command.configure([], by: nil, at: Instant(microseconds: 5))
        #expect(command.encoded == [254, 1, 1, 0, 0, 1, 5, 0, 0, 0, 0, 0, 0, 0])
    }

    @Test func `unknown fields and overlong lists are refused`() {
        #expect(throws: WireError.unknownTag("added field of grown settings", 2)) {
            try Grown.Settings(decoding: [255, 255, 255, 255, 127, 4] + Self.settings.encoded)
        }
        #expect(throws: WireError.unknownTag("added field of grown command", 0)) {
            try Grown.Command(decoding: [254, 1, 2])
        }
        let long = Grown.Settings(name: "", version: 0, pauses: [.zero, .zero, .zero])
        #expect(throws: WireError.tooLong(3)) { try Grown.Settings(decoding: long.encoded) }
    }

    @Test(arguments: newValues)
    func `damaged bytes give an error or a value that survives a round trip`(value: Grown.Envelope) throws {
        let bytes = value.encoded
        for length in bytes.indices {
            #expect(throws: WireError.self) { try Grown.Envelope(decoding: Array(bytes.prefix(length))) }
        }
        var random = SeededRandom(seed: 40)
        for _ in 0..<500 {
            var damaged = bytes
            damaged[Int.random(in: bytes.indices, using: &random)] = UInt8.random(in: 0...255, using: &random)
            guard let decoded = try? Grown.Envelope(decoding: damaged) else { continue }
            #expect(try Grown.Envelope(decoding: decoded.encoded) == decoded)
        }
    }
}
