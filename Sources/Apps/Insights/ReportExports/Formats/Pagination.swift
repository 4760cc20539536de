/// Divides a table among pages.
enum Pagination {
    /// Splits lengths into consecutive runs that fit a space. A length that fits nowhere gets a run of its own.
    /// - Parameter used: the part of the first run's space that is already taken.
    static func runs(of lengths: ArraySlice<Double>, in space: Double, used: Double = 0) -> [Range<Int>] {
        var runs = [Range<Int>]()
        var start = lengths.startIndex
        var used = used
        for index in lengths.indices {
            if index > start, used + lengths[index] > space {
                runs.append(start..<index)
                start = index
                used = 0
            }
            used += lengths[index]
        }
        return runs + [start..<lengths.endIndex]
    }

    /// Splits columns into sets that fit a page. Each set repeats the first `keys` columns, up to half of its width.
    static func columnSets(_ widths: [Double], keys: Int, in space: Double) -> [[Int]] {
        let repeated = runs(of: widths.prefix(keys), in: space / 2)[0]
        let remaining = space - widths[repeated].reduce(0, +)
        return runs(of: widths[repeated.upperBound...], in: remaining).map { Array(repeated) + $0 }
    }
}
