/// Finds card numbers: adjacent groups of digits that an issuer could have given out, and that are no part of
/// another kind of number. Beside a word about payment, the number may be mistyped.
struct NumberFinder {
    struct Card {
        let groups: ClosedRange<Int>
        let range: Range<Int>
        let codeLength: Int
        let lastFour: String
    }

    /// Printed layouts other than groups of four.
    private static let layouts = [[4, 6, 5], [4, 6, 4], [4, 4, 5], [8, 8], [6, 13]]
    /// The most groups that are inspected on each side of a candidate.
    private static let neighbourLimit = 20
    private static let addressLimit = 500
    /// Phone numbers and barcodes of this length start like cards, so only the check digit tells them apart.
    private static let phoneLength = 13

    let text: ScannedText
    /// A file's name has no spaces to rely on, so a word that touches a number does not make it a code.
    var isFileName = false
    private var groups: [ScannedText.Group] { text.groups }

    /// In order of their starts, then of their ends. They can overlap.
    var cards: [Card] {
        var found: [Card] = []
        var mistyped: [Card] = []
        lazy var accounts = BankAccounts.ranges(in: text.scalars)
        var passedAccounts = 0
        for first in groups.indices
        where groups[first].count >= CardIssuer.lengths.lowerBound || text.separator(after: first) != nil {
            let readings = readings(from: first)
            guard !readings.isEmpty else { continue }
            let start = groups[first].range.lowerBound
            while passedAccounts < accounts.count, accounts[passedAccounts].upperBound <= start { passedAccounts += 1 }
            if accounts.dropFirst(passedAccounts).first?.contains(start) == true { continue }
            let valid = readings.filter(\.isValid).map(\.card)
            if valid.isEmpty { mistyped.append(readings[0].card) }
            found += valid
        }
        return Self.adding(mistyped, to: found)
    }

    /// Adds the mistyped numbers that overlap no other card. Both lists are in order of their starts.
    private static func adding(_ mistyped: [Card], to valid: [Card]) -> [Card] {
        var result: [Card] = []
        var valid = valid[...]
        for card in mistyped {
            while let next = valid.first, next.groups.lowerBound <= card.groups.upperBound {
                result.append(valid.removeFirst())
            }
            if result.last.map({ $0.groups.upperBound < card.groups.lowerBound }) ?? true { result.append(card) }
        }
        return result + valid
    }

    /// Returns the cards that can start with this group, shortest first, but those of an issued length before others.
    private func readings(from first: Int) -> [(card: Card, isValid: Bool)] {
        var issued: [(card: Card, isValid: Bool)] = []
        var others: [(card: Card, isValid: Bool)] = []
        var digits: [UInt8] = []
        var issuer: CardIssuer?
        for last in first..<groups.count {
            guard digits.count + groups[last].count <= CardIssuer.lengths.upperBound,
                last == first || text.separator(after: last - 1) != nil
            else { break }
            let hadPrefix = digits.count >= 4
            digits += text.digits(of: groups[last])
            if !hadPrefix, digits.count >= 4 { issuer = CardIssuer(start: digits) }
            // Without an issuer, only the groups of a printed card can make it one.
            if digits.count >= 4, issuer == nil, groups[first].count != 4 || groups[last].count > 4 { break }
            guard digits.count >= CardIssuer.lengths.lowerBound else { continue }
            let isIssued = issuer?.issues(length: digits.count) == true
            let isValid = isIssued && CardIssuer.hasCheckDigit(digits)
            guard isValid ? isLaidOut(first...last) : isMistyped(first...last, digits, isIssued: isIssued),
                !isOtherNumber(first...last, digits)
            else { continue }
            let card = Card(
                groups: first...last, range: text.range(of: first...last), codeLength: issuer?.codeLength ?? 3,
                lastFour: digits.suffix(4).map { String($0) }.joined())
            if isIssued { issued.append((card, isValid)) } else { others.append((card, isValid)) }
        }
        return issued + others
    }

    /// A wrong check digit needs a word about payment. A wrong length or prefix needs an expiry date or a code after
    /// it, because the number can otherwise go on in the next message, or be no card at all.
    private func isMistyped(_ window: ClosedRange<Int>, _ digits: [UInt8], isIssued: Bool) -> Bool {
        guard window.count == 1 || (isAsPrinted(window) && run(around: window).count <= window.count + 3),
            digits.count > Self.phoneLength
        else { return false }
        let range = text.range(of: window)
        let after = range.upperBound..<range.upperBound + ScannedText.reach
        let isNamed =
            isIssued
            ? text.mentionsPayment(near: range) : text.words(in: after).contains(where: Vocabulary.details.contains)
        guard isNamed, let label = text.label(before: range.lowerBound) else { return isNamed }
        return !Vocabulary.otherNumbers.contains(label) && !Vocabulary.shortNumbers.contains(label)
    }

    private func separators(in window: ClosedRange<Int>) -> Set<Unicode.Scalar> {
        Set(window.dropLast().compactMap(text.separator))
    }

    /// Whether it has several groups, like those on a card.
    private func isAsPrinted(_ window: ClosedRange<Int>) -> Bool {
        let sizes = groups[window].map(\.count)
        return Self.layouts.contains(sizes)
            || (sizes.count > 1 && sizes.dropLast().allSatisfy { $0 == 4 } && sizes.allSatisfy { $0 <= 4 })
    }

    /// Extends the window over the neighbours that are joined by one of its own separators.
    private func run(around window: ClosedRange<Int>) -> ClosedRange<Int> {
        let own = separators(in: window)
        func joins(after index: Int) -> Bool { text.separator(after: index).map(own.contains) ?? false }
        var first = window.lowerBound
        var last = window.upperBound
        while window.lowerBound - first < Self.neighbourLimit, joins(after: first - 1) { first -= 1 }
        while last - window.upperBound < Self.neighbourLimit, joins(after: last) { last += 1 }
        return first...last
    }

    /// One in ten windows of a long row of numbers has a check digit, so an unusual layout needs more evidence.
    private func isLaidOut(_ window: ClosedRange<Int>) -> Bool {
        if window.count == 1 { return true }
        let separators = separators(in: window)
        let run = run(around: window)
        let isTyped = separators.isSubset(of: [" ", "-", "."])
        let sizes = groups[window].map(\.count)
        lazy var isNamed = text.mentionsPayment(near: text.range(of: window))
        if isAsPrinted(window) { return isTyped || run.count <= window.count + 3 || isNamed }
        guard run.lowerBound == window.lowerBound, window.count > 2 || separators.isDisjoint(with: [".", ","]) else {
            return false
        }
        return isNamed || (isTyped && separators.count == 1 && (run == window || sizes.allSatisfy { $0 == 1 }))
    }

    private func isOtherNumber(_ window: ClosedRange<Int>, _ digits: [UInt8]) -> Bool {
        let range = text.range(of: window)
        if MagneticStripe(text: text).data(after: range) != nil { return false }
        if isPhoneNumber(window) || isTrackingNumber(run(around: window)) { return true }
        if isAsPrinted(window), separators(in: window) != ["-"] { return false }
        if isInCode(range) || isInAddress(range) { return true }
        if isAsPrinted(window) || text.mentionsPayment(near: range) { return false }
        let isFraction = text[range.lowerBound - 1] == "." && text[range.lowerBound - 2]?.digit != nil
        let isNamed = text.label(before: range.lowerBound).map(Vocabulary.otherNumbers.contains) ?? false
        return isFraction || isNamed || Self.isBarcode(digits)
    }

    private func isPhoneNumber(_ window: ClosedRange<Int>) -> Bool {
        var first = window.lowerBound
        var before = 0
        // After seven digits the phone number can have ended.
        while before < 7 {
            let mark = text[groups[first].range.lowerBound - 1]
            if mark == "+" || mark == "＋" { return true }
            let length = before + groups[window].reduce(0) { $0 + $1.count }
            if length <= 17, text.digits(of: groups[first]).starts(with: [0, 0]) { return true }
            guard text.separator(after: first - 1) != nil else { return false }
            first -= 1
            before += groups[first].count
        }
        return false
    }

    /// Carriers print numbers of 20 digits and more in groups of four.
    private func isTrackingNumber(_ run: ClosedRange<Int>) -> Bool {
        let sizes = groups[run].map(\.count)
        let length = sizes.reduce(0, +)
        guard length >= 20, sizes.dropLast().allSatisfy({ $0 == 4 }) else { return false }
        let start = groups[run].prefix(2).flatMap { text.digits(of: $0) }
        if start.starts(with: [0, 0, 3, 4, 0]) { return true }
        if start.first == 9, length == 22 || length == 26, (1...6).contains(start[1]) { return true }
        if start.starts(with: [4, 2, 0]), length == 30 || length == 34 { return true }
        let label = text.label(before: text.range(of: run).lowerBound)
        return label.map(Vocabulary.tracking.contains) == true && !text.mentionsPayment(near: text.range(of: run))
    }

    /// Whether letters touch it, directly or through a hyphen, as in an order's code or a UUID.
    func isInCode(_ range: Range<Int>) -> Bool {
        func touches(_ index: Int, _ step: Int) -> Bool {
            let isJoined = text[index] == "-" || text[index] == "_"
            return text[isJoined ? index + step : index]?.isLatinLetter == true
        }
        func isCode(_ word: String?) -> Bool {
            guard let word, word.count > 1, !word.allSatisfy(\.isHexDigit) || word == "cc" else { return true }
            if isFileName { return Vocabulary.otherNumbers.contains(word) }
            return !Vocabulary.payment.contains(word) && !Vocabulary.fillers.contains(word)
        }
        return (touches(range.lowerBound - 1, -1) && isCode(text.words(before: range.lowerBound).first))
            || (touches(range.upperBound, 1) && isCode(text.words(after: range.upperBound).words.first))
    }

    /// Whether it is part of a mail address, or of a link that does not name it as a card.
    func isInAddress(_ range: Range<Int>) -> Bool {
        if text[range.upperBound] == "@" { return !isFileName }
        let before = text.scalars[..<range.lowerBound].suffix(Self.addressLimit)
        let start = before.lastIndex { $0.properties.isWhitespace } ?? before.startIndex
        let isLink = (start..<range.lowerBound).contains { text.scalars[$0...].starts(with: "://".unicodeScalars) }
        return isLink && text.label(before: range.lowerBound).map(Vocabulary.payment.contains) != true
    }

    /// An EAN-13. Those of German and Japanese products start like a Visa card.
    private static func isBarcode(_ digits: [UInt8]) -> Bool {
        digits.count == 13 && digits.enumerated().reduce(0) { $0 + Int($1.element) * ($1.offset % 2 * 2 + 1) } % 10 == 0
    }
}
