/// The key of an entity in memory. It is compared, ordered and encoded exactly as its text is.
///
/// A ``GeneratedKey`` is too long for a string's inline storage. It is held as a number instead, so that decoding and
/// copying it need no allocation or reference counting.
public struct EntityKey: Sendable, Hashable, Comparable, WireValue {
    @usableFromInline enum Form: Sendable {
        case generated(GeneratedKey)
        /// Never a text that has the generated form.
        case text(String)
    }

    @usableFromInline let form: Form

    public init(_ text: String) {
        var text = text
        let key = text.utf8.count == GeneratedKey.length ? text.withUTF8 { GeneratedKey($0) } : nil
        form = if let key { .generated(key) } else { .text(text) }
    }

    /// Allocates a string for a generated key, so avoid it in loops.
    public var text: String {
        if case .text(let text) = form { text } else { withUTF8 { String(decoding: $0, as: UTF8.self) } }
    }

    /// Returns whether the text is this letter, a hyphen and any 26 bytes.
    public func hasIDPrefix(_ letter: UInt8) -> Bool {
        switch form {
        case .generated(let key): key.letter == letter
        case .text(let text):
            text.utf8.count == GeneratedKey.length && text.utf8.starts(with: [letter, UInt8(ascii: "-")])
        }
    }

    var isKnownASCII: Bool {
        guard case .text(let text) = form else { return true }
        return text.utf8Span.isKnownASCII
    }

    func withUTF8<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        switch form {
        case .text(var text): return text.withUTF8(body)
        case .generated(let key):
            return withUnsafeTemporaryAllocation(of: UInt8.self, capacity: GeneratedKey.length) {
                key.write(to: UnsafeMutableRawBufferPointer($0))
                return body(UnsafeBufferPointer(rebasing: $0[..<GeneratedKey.length]))
            }
        }
    }

    @inlinable public static func == (left: Self, right: Self) -> Bool {
        switch (left.form, right.form) {
        case (.generated(let left), .generated(let right)): left == right
        case (.text(let left), .text(let right)): left == right
        default: false
        }
    }

    @inlinable public static func < (left: Self, right: Self) -> Bool {
        switch (left.form, right.form) {
        case (.generated(let left), .generated(let right)): left < right
        case (.text(let left), .text(let right)): left < right
        default: left.precedes(otherForm: right)
        }
    }

    @usableFromInline func precedes(otherForm other: Self) -> Bool {
        isKnownASCII && other.isKnownASCII ? precedesInBytes(other) : text < other.text
    }

    func precedesInBytes(_ other: Self) -> Bool {
        withUTF8 { own in other.withUTF8 { own.lexicographicallyPrecedes($0) } }
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(_rawHashValue(seed: 0)) }

    public func _rawHashValue(seed: Int) -> Int {
        switch form {
        case .generated(let key): TableHash.of(key, seed: seed)
        case .text(let text): TableHash.of(text, seed: seed)
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch form {
        case .generated(let key): writer.write(generated: key)
        case .text(let text): writer.write(text)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        if let key = try reader.readGeneratedKey() {
            form = .generated(key)
        } else {
            form = .text(try reader.readString())
        }
    }
}
