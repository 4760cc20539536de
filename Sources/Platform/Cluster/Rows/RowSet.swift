/// A set of the rows of a ``RowIndex``, with one bit for each. All sets of one query have the same capacity.
struct RowSet {
    private var words: [UInt64]

    init(capacity: Int, isFull: Bool = false) {
        words = [UInt64](repeating: isFull ? .max : 0, count: (capacity + 63) / 64)
    }

    var count: Int { words.reduce(0) { $0 &+ $1.nonzeroBitCount } }
    var isEmpty: Bool { words.allSatisfy { $0 == 0 } }

    var rows: [UInt32] {
        var rows: [UInt32] = []
        for position in words.indices {
            var bits = words[position]
            while bits != 0 {
                rows.append(UInt32(position << 6 | bits.trailingZeroBitCount))
                bits &= bits - 1
            }
        }
        return rows
    }

    func contains(_ row: UInt32) -> Bool { words[Int(row >> 6)] &>> UInt64(row) & 1 != 0 }

    /// Counts the rows that are also in a term's bitmap.
    func count(in bitmap: [TermBitmaps.Word]) -> UInt32 {
        UInt32(bitmap.reduce(0) { $0 &+ (words[$1.position] & $1.bits).nonzeroBitCount })
    }

    mutating func toggle(_ rows: ArraySlice<UInt32>) {
        for row in rows { words[Int(row >> 6)] ^= 1 &<< UInt64(row) }
    }

    mutating func formUnion(_ bitmap: [TermBitmaps.Word]) { for word in bitmap { words[word.position] |= word.bits } }

    consuming func intersection(_ other: RowSet) -> RowSet {
        for position in words.indices { words[position] &= other.words[position] }
        return self
    }
}
