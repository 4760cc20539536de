import Foundation

extension [UInt8] {
    /// Returns the offset of the next such byte. It uses `memchr`, because documents have millions of bytes.
    package func offset(of byte: Unicode.Scalar, from start: Int) -> Int? {
        withUnsafeBytes { bytes in
            guard start < bytes.count, let base = bytes.baseAddress,
                let found = memchr(base + start, Int32(byte.value), bytes.count - start)
            else { return nil }
            return UnsafeRawPointer(found) - base
        }
    }

    /// Whether this ASCII text is at the offset, in any case.
    package func has(_ text: String, at offset: Int) -> Bool {
        withUnsafeBytes { bytes in
            guard offset >= 0, offset + text.utf8.count <= bytes.count, let base = bytes.baseAddress else {
                return false
            }
            return strncasecmp(base.assumingMemoryBound(to: CChar.self) + offset, text, text.utf8.count) == 0
        }
    }
}
