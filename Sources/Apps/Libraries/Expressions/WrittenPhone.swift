import PhoneNumbers

/// A phone number as another system stores it: with any punctuation, and with or without a country code.
struct WrittenPhone {
    /// The cost of one reading or comparison.
    static let steps = 100
    /// Fewer digits are an extension or a short code.
    private static let lengths = 5...20
    private static let characterLimit = 100
    /// The prefixes that most countries and North America dial before a country code.
    private static let exitCodes = ["00", "011"]
    /// The usual beginnings of a written number. C is the country code, T the national prefix, and A and B are the
    /// first two digits after it. The last row is for area codes of one digit.
    private static let beginnings = [
        "+CAB", "+C AB", "+C-AB", "+C.AB", "+C (AB", "+C(AB", "+C (T)", "+C(T)", "+C (TAB", "+C TAB", "+CTAB", "(+C",
        "00CAB", "00C AB", "00C (", "011C", "011 C", "CAB", "C AB", "C-AB", "C.AB", "C (AB",
        "AB", "(AB", "TAB", "(TAB", "T AB", "T (AB",
        "+CA ", "+C A ", "+C A-", "+C-A-", "+C (A)", "00C A ", "TA ", "TA-", "TA.", "TA/", "(TA)",
    ]
    private static let labels = ["Tel", "Mob", "Ph", "Cell"]
    /// The last digits, which a pattern names.
    private static let endingLength = 6
    private static let patternLimit = 70

    private let digits: String
    private let hasPlus: Bool
    /// Nil unless the text starts with + or 00 and a known country code.
    private let number: PhoneNumber?

    /// Skips a label before the number, and an extension or a note after it.
    init?(_ text: String) {
        func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }
        let written = text.prefix(Self.characterLimit).drop { !isDigit($0) && $0 != "+" }
            .prefix { !$0.isLetter && !"#,;".contains($0) }
        digits = String(written.filter(isDigit))
        guard Self.lengths.contains(digits.count) else { return nil }
        hasPlus = written.first == "+"
        number = try? PhoneNumber((hasPlus ? "+" : "") + digits)
    }

    /// The digits with which the number can be stored. The first has no prefix, so it is a part of the others.
    var spellings: [String] {
        guard let number else {
            let bare = String(digits.drop { $0 == "0" })
            return bare == digits || bare.isEmpty ? [digits] : [bare, digits]
        }
        let international = ([number.e164] + number.otherSpellings).map { String($0.dropFirst()) }
        return international.map { String($0.dropFirst(number.callingCode.count)) } + international
            + Self.exitCodes.flatMap { code in international.map { code + $0 } }
    }

    /// The patterns of SQL's `LIKE` whose matches start a written form of the number. None starts with a wildcard, so
    /// that an index can serve them. They contain no quotes.
    var patterns: [String] {
        let all = spellings
        let bare = all[0]
        let nationals = number.map { all.prefix(1 + $0.otherSpellings.count) } ?? all[...]
        // A national spelling either adds a prefix, or is another form of the number.
        let prefixes = nationals.dropFirst().filter { $0.hasSuffix(bare) }.map { String($0.dropLast(bare.count)) }
        let forms = [bare] + nationals.filter { !$0.hasSuffix(bare) }
        var starts = Self.labels + (number == nil ? ["+", "00"] : [])
        for form in forms {
            for prefix in prefixes.isEmpty ? ["0"] : prefixes {
                let parts: [Character: String] = [
                    "C": number?.callingCode ?? "", "T": prefix, "A": String(form.prefix(1)),
                    "B": String(form.dropFirst().prefix(1)),
                ]
                starts += Self.beginnings.filter { number != nil || !$0.contains("C") }.map { beginning in
                    beginning.map { parts[$0] ?? String($0) }.joined()
                }
            }
        }
        let ending = bare.dropFirst(2).suffix(Self.endingLength).map { "%\($0)" }.joined()
        var known: Set<String> = []
        return starts.filter { known.insert($0).inserted }.prefix(Self.patternLimit).map { $0 + ending }
    }

    /// A number without a country code can be of any country.
    func isSame(as other: Self) -> Bool {
        if number != nil, other.number != nil { return number == other.number }
        if digits == other.digits { return true }
        return (!other.hasPlus && spellings.contains(other.digits)) || (!hasPlus && other.spellings.contains(digits))
    }
}
