/// Finds a ``Phrasebook``'s phrases in one message.
package struct PhraseReader {
    package typealias Kind = Phrasebook.Kind

    /// The new value in a message such as "sorry, I meant Rob".
    package struct Correction {
        /// As the customer wrote it.
        package let value: String
        /// Whether the message has a phrase such as "I meant".
        package let isAnnounced: Bool
        /// Whether it has the old value or the value's name.
        package let namesSubject: Bool
    }

    /// The most units after the value of a correction.
    private static let endingLimit = 30

    private let text: String
    private let book: Phrasebook
    private let units: [String]
    private let ranges: [Range<String.Index>]

    init(_ text: String, _ book: Phrasebook) {
        let all = Self.units(of: text)
        self.text = text
        self.book = book
        units = all.map(\.text)
        ranges = all.map(\.range)
    }

    /// Returns the words, and in scripts without spaces the characters.
    static func units(of text: String) -> [(text: String, range: Range<String.Index>)] {
        var units: [(text: String, range: Range<String.Index>)] = []
        var isInWord = false
        for index in text.indices {
            let character = text[index]
            let end = text.index(after: index)
            guard character.isLetter || character.isNumber else {
                isInWord = false
                continue
            }
            let folded = Lexicon.folded(character)
            let standsAlone = Lexicon.isUnspaced(character)
            if isInWord, !standsAlone, let last = units.popLast() {
                units.append((last.text + folded, last.range.lowerBound..<end))
            } else {
                units.append((folded, index..<end))
            }
            isInWord = !standsAlone
        }
        return units
    }

    /// Whether the message has one of these phrases, and nothing but them and the allowed ones.
    package func consists(of kinds: [Kind], allowing allowed: [Kind] = [.interjection, .courtesy]) -> Bool {
        let ends = reach(from: [0], over: allowed).flatMap { self.ends(of: kinds, at: $0) }
        return reach(from: ends, over: kinds + allowed).contains(units.count)
    }

    package func contains(_ kind: Kind) -> Bool { units.indices.contains { !ends(of: [kind], at: $0).isEmpty } }

    var count: Int { units.count }

    /// Whether only courtesies follow such a phrase.
    func ends(with kind: Kind) -> Bool {
        reach(from: units.indices.flatMap { ends(of: [kind], at: $0) }, over: [.courtesy]).contains(units.count)
    }

    /// Whether such a phrase has at most these numbers of units before and after it.
    func has(_ kind: Kind, within before: Int, followedByAtMost after: Int) -> Bool {
        (0...before).contains { ends(of: [kind], at: $0).contains { units.count - $0 <= after } }
    }

    package func contains(phrase: String) -> Bool {
        let wanted = Self.units(of: phrase).map(\.text)
        return !wanted.isEmpty && !units.ranges(of: wanted).isEmpty
    }

    /// Returns the texts after each such phrase at the start, the shortest first. One of only courtesies is empty.
    package func rests(after kind: Kind) -> [Substring] {
        let ends = reach(from: [0], over: [.interjection]).flatMap { self.ends(of: [kind], at: $0) }
        return Set(ends).sorted(by: >).map { end in
            reach(from: [end], over: [.courtesy]).contains(units.count) ? "" : text[ranges[end - 1].upperBound...]
        }
    }

    /// Returns what is left without the words that introduce and end a correction; nil if nothing is.
    /// - Parameter subjects: the old value, and the names of the value.
    package func correction(of subjects: [String]) -> Correction? {
        let named = subjects.map { Self.units(of: $0).map(\.text) }.filter { !$0.isEmpty }
        var isAnnounced = false
        var namesSubject = false
        var start = 0
        var next = 0
        while next < units.count {
            if let end = ends(of: [.revision], at: next).max() {
                isAnnounced = true
                start = end
            } else if let subject = named.first(where: { units[next...].starts(with: $0) }),
                isSetOff(next + subject.count)
            {
                namesSubject = true
                start = next + subject.count
            } else if let end = ends(
                of: isAnnounced ? [.link, .contrast] : [.link, .contrast, .interjection, .dismissal], at: next
            ).max() {
                start = end
            } else if let end = ends(of: [.article], at: next).max() {
                next = end
                continue
            } else {
                break
            }
            next = start
        }
        guard start < units.count else { return nil }
        let end = (start + 1..<units.count).suffix(Self.endingLimit).first { isEnding($0, named) } ?? units.count
        isAnnounced = isAnnounced || (end..<units.count).contains { !ends(of: [.revision], at: $0).isEmpty }
        namesSubject = namesSubject || named.contains { !units[end...].ranges(of: $0).isEmpty }
        let value = text[ranges[start].lowerBound..<ranges[end - 1].upperBound]
        return Correction(value: String(value), isAnnounced: isAnnounced, namesSubject: namesSubject)
    }

    /// Whether a subject ends here. In "I meant Bob Smith", the old value is a part of the new one.
    private func isSetOff(_ index: Int) -> Bool {
        guard index < units.count else { return true }
        return !ends(of: [.link, .contrast, .revision], at: index).isEmpty
            || text[ranges[index - 1].upperBound..<ranges[index].lowerBound].contains(where: ",:;.،、。".contains)
    }

    /// Whether only words such as "instead, please" or "not Bob" follow.
    private func isEnding(_ index: Int, _ named: [[String]]) -> Bool {
        let closing: [Kind] = [.courtesy, .revision]
        let linked = reach(from: [index], over: closing).flatMap { ends(of: [.contrast], at: $0) }
        let afterSubject = linked.flatMap { start in
            named.filter { units[start...].starts(with: $0) }.map { start + $0.count }
        }
        return reach(from: [index] + afterSubject, over: closing).contains(units.count)
    }

    private func ends(of kinds: [Kind], at start: Int) -> [Int] {
        guard start < units.count else { return [] }
        return (book.phrases[units[start]] ?? []).filter {
            kinds.contains($0.kind) && units[start...].starts(with: $0.units)
        }.map { start + $0.units.count }
    }

    /// Returns these positions, and those to which any number of such phrases lead from them.
    private func reach(from starts: [Int], over kinds: [Kind]) -> Set<Int> {
        var reached = Set(starts)
        var pending = Array(reached)
        while let start = pending.popLast() {
            pending += ends(of: kinds, at: start).filter { reached.insert($0).inserted }
        }
        return reached
    }
}
