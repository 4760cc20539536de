/// A pattern in a subset of RE2's syntax, matched by simulating its automaton (Thompson's algorithm).
///
/// Each instruction runs at most once for each character, and costs a step. Foundation's and Swift's own matchers
/// backtrack, and cannot be bounded by a step count.
struct RegularExpression {
    /// Jump distances are relative, so that a piece of a program can be copied.
    enum Instruction {
        case character(CharacterClass)
        /// Continues both at the next instruction and at the distance.
        case fork(Int)
        case jump(Int)
        case start, end
        case wordBoundary(Bool)
    }

    struct CharacterClass {
        var ranges: [ClosedRange<UInt32>]
        var isNegated = false

        func contains(anyOf variants: [UInt32]) -> Bool {
            ranges.contains { variants.contains(where: $0.contains) } != isNegated
        }
    }

    private let program: [Instruction]
    private let ignoresCase: Bool

    init(_ pattern: String, budget: inout StepBudget) throws(OperationError) {
        try budget.spend(pattern.utf8.count)
        var compiler = PatternCompiler(reader: ScalarReader(pattern), budget: budget)
        defer { budget = compiler.budget }
        ignoresCase = compiler.reader.take("(?i)")
        program = try compiler.compile()
    }

    /// Whether any part of the text matches.
    func matches(_ text: [Unicode.Scalar], _ budget: inout StepBudget) throws(OperationError) -> Bool {
        var visitedAt = [Int](repeating: -1, count: program.count)
        var following: [Int] = []
        for position in 0...text.count {
            let scalar = position < text.count ? text[position] : nil
            let variants = scalar.map(variants) ?? []
            var pending = following + [0]
            following = []
            while let counter = pending.popLast() {
                if counter == program.count { return true }
                if visitedAt[counter] == position { continue }
                visitedAt[counter] = position
                try budget.spend()
                let next = counter + 1
                switch program[counter] {
                case .character(let set):
                    try budget.spend(set.ranges.count / 8)
                    if set.contains(anyOf: variants) { following.append(next) }
                case .fork(let distance): pending += [next, counter + distance]
                case .jump(let distance): pending.append(counter + distance)
                case .start: if position == 0 { pending.append(next) }
                case .end: if scalar == nil { pending.append(next) }
                case .wordBoundary(let isExpected):
                    let followsWord = position > 0 && text[position - 1].isWordCharacter
                    let isBoundary = followsWord != (scalar?.isWordCharacter ?? false)
                    if isBoundary == isExpected { pending.append(next) }
                }
            }
        }
        return false
    }

    private func variants(of scalar: Unicode.Scalar) -> [UInt32] {
        guard ignoresCase else { return [scalar.value] }
        let cases = [String(scalar), scalar.properties.lowercaseMapping, scalar.properties.uppercaseMapping]
        return cases.map(\.unicodeScalars).filter { $0.count == 1 }.compactMap { $0.first?.value }
    }
}
