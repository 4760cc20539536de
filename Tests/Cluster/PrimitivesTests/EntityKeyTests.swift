import Primitives
import Testing

@Suite struct EntityKeyTests {
    private static let generated = "c-0123456789abcdefghjkmnpqr7"

    /// A generated id, and texts that differ from it in one place.
    private static func texts(replacingWith pieces: [String]) -> [String] {
        let edited: [String] = (0...generated.count).flatMap { place in
            pieces.map { "\(generated.prefix(place))\($0)\(generated.dropFirst(place + 1))" }
        }
        return edited + ["", "c-", "\(generated.dropLast(2))\u{E9}", "\(generated.dropLast(2))e\u{301}"]
    }

    @Test func `a key has the text, bytes and stable hash of its string`() throws {
        for text in Self.texts(replacingWith: (UInt8.min ... .max).map { String(Unicode.Scalar($0)) } + [""]) {
            let key = EntityKey(text)
            #expect(Array(key.text.utf8) == Array(text.utf8))
            #expect(key.encoded == text.encoded)
            #expect(Set([key]).contains(try EntityKey(decoding: text.encoded)))
            #expect(StableHash.of(key: key, after: "kind/") == StableHash.of("kind/" + text))
            let shard = UInt32(StableHash.of("conversation/" + text) >> 54)
            #expect(EntityID(.conversation, text).shard(of: 1_024) == ShardID(shard))
        }
    }

    @Test func `keys of both forms compare as their strings do, and entities as their bytes do`() {
        let texts = Self.texts(replacingWith: ["", "\0", "0", "6", "8", "d", "i", "w", "z", "\u{212A}"])
        let keys = texts.map { EntityKey($0) }
        for (text, key) in zip(texts, keys) {
            #expect(keys.map { $0 < key } == texts.map { $0 < text })
            #expect(keys.map { $0 == key } == texts.map { $0 == text })
        }
        let ids = texts.map { EntityID(.conversation, $0) }
        let expected = texts.map { Array($0.utf8) }.sorted { $0.lexicographicallyPrecedes($1) }
        #expect(ids.sorted().map { Array($0.key.utf8) } == expected)
        #expect(EntityID.sorted(ids).map { Array($0.key.utf8) } == expected)
    }

    @Test func `a generated key is written whole at any offset`() {
        for offset in 0...300 {
            let padding = [UInt8](repeating: 1, count: offset)
            var writer = ByteWriter()
            writer.write(raw: padding)
            writer.write(EntityKey(Self.generated))
            #expect(writer.bytes == padding + Self.generated.encoded)
        }
    }

    @Test func `damaged bytes fail as they do for a string`() {
        let start = Array(Self.generated.encoded.dropLast())
        #expect(throws: WireError.tooLong(28)) { try EntityKey(decoding: start) }
        #expect(throws: WireError.notUTF8) { try EntityKey(decoding: start + [0xFF]) }
    }

    @Test func `a generated key holds no string`() throws {
        func form(_ key: EntityKey) -> String? {
            Mirror(reflecting: key).children.first.flatMap { Mirror(reflecting: $0.value).children.first?.label }
        }
        #expect(form(EntityKey(Self.generated)) == "generated")
        #expect(form(try EntityKey(decoding: "w-zzzzzzzzzzzzzzzzzzzzzzzzz0".encoded)) == "generated")
        #expect(form(EntityKey("w-zzzzzzzzzzzzzzzzzzzzzzzzz8")) == "text")
    }
}
