extension EntityID {
    /// Returns the same as `ids.sorted()`, but faster for many ids: it sorts numbers, which need no reference counting.
    public static func sorted(_ ids: [EntityID]) -> [EntityID] {
        var order = ids.indices.map { (prefix: ids[$0].sortPrefix, index: $0) }
        order.sort { $0.prefix == $1.prefix ? ids[$0.index] < ids[$1.index] : $0.prefix < $1.prefix }
        return order.map { ids[$0.index] }
    }

    /// The kind and the first 15 bytes of the key, padded with zeros.
    private var sortPrefix: UInt128 {
        var bytes = UInt128.zero
        compactKey.withUTF8 { text in
            withUnsafeMutableBytes(of: &bytes) {
                $0.copyMemory(from: UnsafeRawBufferPointer(start: text.baseAddress, count: min(text.count, 15)))
            }
        }
        return UInt128(kind.rawValue) << 120 | UInt128(bigEndian: bytes) >> 8
    }
}
