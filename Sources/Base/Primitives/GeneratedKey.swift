/// The generated id of a conversation or work item as 128 bits: `c-` or `w-`, then 26 digits in base32.
///
/// The first digit is in the top bits, so keys have the order of their texts. The last digit has only three bits.
public struct GeneratedKey: Sendable, Comparable, BitwiseCopyable {
    /// The digits of all generated ids, in ascending order.
    public static var alphabet: StaticString { "0123456789abcdefghjkmnpqrstvwxyz" }
    /// The bytes of the text.
    static var length: Int { 28 }

    /// The value of each byte as a digit, or 255.
    private static let values = InlineArray<256, UInt8> { byte in
        alphabet.withUTF8Buffer { $0.firstIndex(of: UInt8(byte)).map { UInt8($0) } ?? .max }
    }

    // Not a `UInt128`, whose alignment would enlarge every value that has an id.
    @usableFromInline let high: UInt64
    @usableFromInline let low: UInt64
    @usableFromInline let letter: UInt8

    /// Fails unless the text has exactly the generated form.
    init?(_ text: UnsafeBufferPointer<UInt8>) {
        guard text.count == Self.length, text[1] == UInt8(ascii: "-"),
            text[0] == UInt8(ascii: "c") || text[0] == UInt8(ascii: "w")
        else { return nil }
        @inline(__always) func digit(_ index: Int) -> UInt64 { UInt64(Self.values[Int(text[2 + index])]) }
        // Each word has twelve whole digits, and a part of the middle one.
        let (middle, last) = (digit(12), digit(25))
        var (first, second, allBits) = (UInt64(0), UInt64(0), middle)
        for index in 0..<12 {
            let (one, other) = (digit(index), digit(13 + index))
            first = first << 5 | one
            second = second << 5 | other
            allBits |= one | other
        }
        guard allBits < 32, last < 8 else { return nil }
        high = first << 4 | middle >> 1
        low = middle << 63 | second << 3 | last
        letter = text[0]
    }

    /// Visits the bytes of the text in order.
    @inline(__always) func forEachByte(_ body: (UInt8) -> Void) {
        let digits = Self.alphabet.utf8Start
        body(letter)
        body(UInt8(ascii: "-"))
        for index in UInt64(0)..<12 { body(digits[Int(high &>> (59 &- 5 &* index) & 31)]) }
        body(digits[Int((high << 1 | low >> 63) & 31)])
        for index in UInt64(0)..<12 { body(digits[Int(low &>> (58 &- 5 &* index) & 31)]) }
        body(digits[Int(low & 7)])
    }

    /// Writes the text to the first ``length`` bytes of a buffer.
    func write(to buffer: UnsafeMutableRawBufferPointer) {
        precondition(buffer.count >= Self.length, "the buffer is too small for an id")
        var offset = 0
        forEachByte {
            buffer[offset] = $0
            offset &+= 1
        }
    }

    @inlinable public static func == (left: Self, right: Self) -> Bool {
        left.high == right.high && left.low == right.low && left.letter == right.letter
    }

    @inlinable public static func < (left: Self, right: Self) -> Bool {
        (left.letter, left.high, left.low) < (right.letter, right.high, right.low)
    }
}
