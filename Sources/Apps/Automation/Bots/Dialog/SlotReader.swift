import Expressions
import FlowEngine
import Foundation
import JSONDocuments
import TextAnalysis

/// Finds the values of slots in one message.
package struct SlotReader {
    /// A value, and the tokens that it was read from.
    struct Candidate {
        let tokens: Range<Int>
        let value: String
    }

    private static let tokenLimit = 200
    private static let textLimit = 500
    private static let numberWords = "zero one two three four five six seven eight nine ten eleven twelve".split(
        separator: " ")
    private static let currencies: Set = [
        "eur", "euro", "euros", "usd", "dollar", "dollars", "gbp", "pound", "pounds", "chf",
    ]

    private let original: String
    private let masked: String
    private let now: Date
    /// The masked text's parts between spaces, without the punctuation around them.
    private let tokens: [String]
    private let keys: [String]

    /// - Parameter masked: the source of all values but those of sensitive slots.
    package init(_ text: String, masked: String, now: Date) {
        original = text
        self.masked = masked
        self.now = now
        tokens = masked.split(whereSeparator: \.isWhitespace).prefix(Self.tokenLimit).map {
            $0.trimmingCharacters(in: CharacterSet(charactersIn: ".,;:!?()\"'"))
        }
        keys = tokens.map { Words.of($0).joined() }
    }

    /// Reads the message as the answer to a slot's question.
    package func answer(for slot: BotSlot) -> String? {
        if slot.sensitive, masked != original {
            return SlotReader(original, masked: original, now: now).answer(for: slot)
        }
        let whole = AnswerType(rawValue: slot.type.rawValue)?.value(of: masked).map(TextTemplate.text)
        if slot.type == .text {
            return whole.flatMap { $0.count <= Self.textLimit && !Words.of($0).isEmpty ? $0 : nil }
        }
        let found = candidates(for: slot, isAsked: true)
        let cued = found.filter { isCued($0, for: slot) }
        return Self.only(cued.isEmpty ? found : cued) ?? whole
            ?? (slot.formats.count == 1 ? completed(slot.formats[0]) : nil)
    }

    /// Reads a code without its fixed start, as 23881 for FW-#####.
    private func completed(_ format: String) -> String? {
        let text = Array(format.prefix { !"#@*".contains($0) } + masked)
        return TextFormat(format).matches(in: text).first { $0.range == text.indices }?.value
    }

    /// Returns the values that the message gives beyond doubt: after a cue, or as the only one of their type.
    /// - Parameter filled: the slots that only a value after a cue replaces.
    func values(for intent: BotIntent, asked: BotSlot?, filled: Set<String> = []) -> [String: String] {
        var values: [String: String] = [:]
        var used: [Range<Int>] = []
        // Specific types come first, so that the day of a date is not also read as a number.
        let order: [BotSlot.Kind] = [.pattern, .email, .phone, .date, .amount, .list, .number, .text]
        for slot in order.flatMap({ type in intent.slots.filter { $0.type == type } }) {
            let found = candidates(for: slot, isAsked: false).filter { one in !used.contains { $0.overlaps(one.tokens) }
            }
            let cued = found.filter { isCued($0, for: slot) }
            let isAlone = intent.slots.count { $0.type == slot.type } == 1 && slot.type != .text
            let mayBeAnswer = asked != nil && asked?.name != slot.name && (tokens.count == 1 || asked?.type == .text)
            let chosen = !cued.isEmpty ? cued : isAlone && !mayBeAnswer && !filled.contains(slot.name) ? found : []
            guard let value = Self.only(chosen) else { continue }
            values[slot.name] = value
            used += chosen.map(\.tokens)
        }
        guard let asked, values[asked.name] == nil else { return values }
        // "From Berlin", at the question for the destination, is no destination.
        let isTaken = intent.slots.contains { $0.type == asked.type && values[$0.name] != nil }
        if !isTaken { values[asked.name] = answer(for: asked) }
        return values
    }

    private static func only(_ candidates: [Candidate]) -> String? {
        Set(candidates.map(\.value)).count == 1 ? candidates[0].value : nil
    }

    private func isCued(_ candidate: Candidate, for slot: BotSlot) -> Bool {
        let before = " " + keys.prefix(candidate.tokens.lowerBound).suffix(4).joined(separator: " ")
        return slot.cues.contains { before.hasSuffix(" " + Words.key(of: $0)) }
    }

    private func candidates(for slot: BotSlot, isAsked: Bool) -> [Candidate] {
        switch slot.type {
        case .pattern: patterns(of: slot)
        // Only a pattern is masked in a message that the bot did not ask for.
        case _ where slot.sensitive && !isAsked: []
        case .list: entries(of: slot)
        case .text: names()
        case .date: DateReader(tokens: tokens, now: now).dates()
        case .number: scan { Self.number(tokens[$0]) }
        case .amount: scan { amount(at: $0, isAsked: isAsked) }
        case .email: scan { AnswerType.email.value(of: tokens[$0])?.text }
        case .phone: phoneNumbers()
        case .yesNo: []
        }
    }

    private func scan(_ read: (Int) -> String?) -> [Candidate] {
        tokens.indices.compactMap { index in read(index).map { Candidate(tokens: index..<index + 1, value: $0) } }
    }

    private static func number(_ token: String) -> String? {
        numberWords.firstIndex(of: token.lowercased()[...]).map { "\($0)" }
            ?? AnswerType.number.value(of: token).map(TextTemplate.text)
    }

    /// Unless the bot has asked for it, an amount needs a currency.
    private func amount(at index: Int, isAsked: Bool) -> String? {
        var bare = tokens[index].filter { !$0.isCurrencySymbol }
        let neighbours = tokens[max(index - 1, 0)...].prefix(index == 0 ? 2 : 3)
        let hasCurrency = neighbours.contains {
            Self.currencies.contains($0.lowercased()) || $0.first?.isCurrencySymbol == true && $0.count == 1
        }
        guard isAsked || hasCurrency || bare != tokens[index], bare.first != "-" else { return nil }
        // Money has no third decimal, so this mark groups thousands.
        if bare.count > 4, bare.count < 8, ".,".contains(bare.dropLast(3).suffix(1)), bare.first != "0" {
            bare.removeAll { ".,".contains($0) }
        }
        return Self.number(bare)
    }

    /// A number starts with its calling code, and can have spaces.
    private func phoneNumbers() -> [Candidate] {
        tokens.indices.filter { tokens[$0].hasPrefix("+") || tokens[$0].hasPrefix("00") }.compactMap { start in
            let parts = tokens[start...].prefix(8).prefix { !$0.contains(where: \.isLetter) }
            return AnswerType.phone.value(of: parts.joined(separator: " "))?.text.map {
                Candidate(tokens: parts.indices, value: $0)
            }
        }
    }

    private func patterns(of slot: BotSlot) -> [Candidate] {
        let characters = Array(slot.sensitive ? original : masked)
        func position(_ offset: Int) -> Int { characters[..<offset].split(whereSeparator: \.isWhitespace).count }
        return slot.formats.flatMap { TextFormat($0).matches(in: characters).prefix(5) }.map {
            let start = position($0.range.lowerBound + 1) - 1
            // The tokens of the masked text do not have a sensitive value.
            return Candidate(tokens: start..<(slot.sensitive ? start : position($0.range.upperBound)), value: $0.value)
        }
    }

    /// Prefers the longest name at each place.
    private func entries(of slot: BotSlot) -> [Candidate] {
        var values: [String: String] = [:]
        for entry in slot.values {
            for name in entry.synonyms + [entry.value] { values[Words.of(name).joined()] = entry.value }
        }
        values[""] = nil
        var found: [Candidate] = []
        for start in tokens.indices where start >= found.last?.tokens.upperBound ?? 0 {
            for end in (start + 1...min(start + 6, tokens.count)).reversed() {
                guard let value = values[keys[start..<end].joined()] else { continue }
                found.append(Candidate(tokens: start..<end, value: value))
                break
            }
        }
        return found
    }

    /// Returns the runs of capitalized words.
    private func names() -> [Candidate] {
        let marked = tokens.indices.map { tokens[$0].first?.isUppercase == true && !Words.filler.contains(keys[$0]) }
        return marked.indices.filter { marked[$0] && ($0 == 0 || !marked[$0 - 1]) }.map { start in
            let run = start..<start + marked[start...].prefix(4).prefix(while: \.self).count
            return Candidate(tokens: run, value: tokens[run].joined(separator: " "))
        }
    }
}
