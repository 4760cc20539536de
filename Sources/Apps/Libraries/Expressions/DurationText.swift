/// Converts between nanoseconds and CEL's text for durations, such as "1h30m" or "-1.5s".
enum DurationText {
    /// "ms" precedes "m", because the first unit that matches is taken.
    private static let units: [(name: String, nanoseconds: Int128)] = [
        ("ns", 1), ("us", 1_000), ("ms", 1_000_000), ("s", 1_000_000_000), ("m", 60_000_000_000),
        ("h", 3_600_000_000_000),
    ]

    static func parse(_ text: String) throws(OperationError) -> Int64 {
        if text == "0" { return 0 }
        let invalid = OperationError("expected a duration such as 90s or 1h30m, of at most 292 years")
        var reader = ScalarReader(text)
        let sign: Int128 = reader.take(anyOf: ["-", "+"]) == "-" ? -1 : 1
        var total: Int64 = 0
        repeat {
            let whole = reader.read(while: \.isDigit)
            let decimals = reader.take(".") ? reader.read(while: \.isDigit).prefix(12) : ""
            guard whole.count + decimals.count <= 24, let digits = Int128(whole + decimals),
                let unit = units.first(where: { reader.take($0.name) })
            else { throw invalid }
            let part = decimals.reduce(digits * unit.nanoseconds) { value, _ in value / 10 }
            guard let sum = Int64(exactly: Int128(total) + sign * part) else { throw invalid }
            total = sum
        } while !reader.isAtEnd
        return total
    }

    static func format(_ nanoseconds: Int64) -> String {
        let (seconds, fraction) = nanoseconds.magnitude.quotientAndRemainder(dividingBy: 1_000_000_000)
        return "\(nanoseconds < 0 ? "-" : "")\(seconds)\(decimals(Int(fraction)))s"
    }

    /// Formats a fraction of a second with its decimal point and no trailing zeros. Zero is empty.
    static func decimals(_ nanoseconds: Int) -> String {
        var digits = String(1_000_000_000 + nanoseconds).dropFirst()
        while digits.last == "0" { digits.removeLast() }
        return digits.isEmpty ? "" : ".\(digits)"
    }
}
