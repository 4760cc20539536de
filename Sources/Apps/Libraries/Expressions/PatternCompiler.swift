/// Translates a pattern into the instructions of a `RegularExpression`.
struct PatternCompiler {
    typealias Program = [RegularExpression.Instruction]
    private typealias Ranges = [ClosedRange<UInt32>]

    private static let digits: Ranges = [0x30...0x39]
    private static let spaces: Ranges = [0x9...0xA, 0xC...0xD, 0x20...0x20]
    private static let word: Ranges = [0x30...0x39, 0x41...0x5A, 0x5F...0x5F, 0x61...0x7A]
    private static let classes: [Unicode.Scalar: Ranges] = [
        "d": digits, "s": spaces, "w": word, "D": complement(digits), "S": complement(spaces), "W": complement(word),
    ]

    var reader: ScalarReader
    var budget: StepBudget

    mutating func compile() throws(OperationError) -> Program {
        let program = try alternatives(depth: 0)
        guard reader.isAtEnd else { throw invalid("has a ')' without a '('") }
        return program
    }

    private mutating func alternatives(depth: Int) throws(OperationError) -> Program {
        if depth > ExpressionLimits.syntaxDepth { throw invalid("is nested too deeply") }
        var program: Program = []
        var exits: [Int] = []
        while true {
            var branch: Program = []
            while let next = reader.peek(), next != "|", next != ")" {
                let piece = try repeated(atom(depth: depth))
                try append(piece, to: &branch)
            }
            guard reader.take("|") else {
                try append(branch, to: &program)
                for exit in exits { program[exit] = .jump(program.count - exit) }
                return program
            }
            program.append(.fork(branch.count + 2))
            try append(branch + [.jump(0)], to: &program)
            exits.append(program.count - 1)
        }
    }

    private mutating func atom(depth: Int) throws(OperationError) -> Program {
        if repetition() != nil { throw invalid("has a repetition with nothing to repeat") }
        switch reader.take(anyOf: ["(?:", "(?", "(", "[", ".", "^", "$", "\\A", "\\z", "\\b", "\\B"]) {
        case "(?": throw invalid("has an unsupported group; only (…), (?:…) and a leading (?i) are supported")
        case "(", "(?:":
            let group = try alternatives(depth: depth + 1)
            guard reader.take(")") else { throw invalid("has a '(' without a ')'") }
            return group
        case "[": return [.character(try characterClass())]
        case ".": return [.character(.init(ranges: [0xA...0xA], isNegated: true))]
        case "^", "\\A": return [.start]
        case "$", "\\z": return [.end]
        case "\\b": return [.wordBoundary(true)]
        case "\\B": return [.wordBoundary(false)]
        default: return [.character(.init(ranges: try characters()))]
        }
    }

    private mutating func repeated(_ atom: Program) throws(OperationError) -> Program {
        guard let (least, most) = repetition() else { return atom }
        _ = reader.take("?")  // A lazy repetition accepts the same texts.
        guard least <= most ?? least, most ?? least <= ExpressionLimits.patternRepeats else {
            throw invalid("needs repeat counts in ascending order, up to \(ExpressionLimits.patternRepeats)")
        }
        var program: Program = []
        for count in 0..<(most ?? least) {
            if count >= least { program.append(.fork(atom.count + 1)) }
            try append(atom, to: &program)
        }
        if most == nil {
            program.append(.fork(atom.count + 2))
            try append(atom, to: &program)
            program.append(.jump(-1 - atom.count))
        }
        return program
    }

    /// Consumes a repetition operator. A brace that starts none is an ordinary character.
    private mutating func repetition() -> (least: Int, most: Int?)? {
        if reader.take("*") { return (0, nil) }
        if reader.take("+") { return (1, nil) }
        if reader.take("?") { return (0, 1) }
        var ahead = reader
        guard ahead.take("{"), let least = Int(ahead.read(atMost: 9, while: \.isDigit)) else { return nil }
        let most = ahead.take(",") ? Int(ahead.read(atMost: 9, while: \.isDigit)) : least
        guard ahead.take("}") else { return nil }
        reader = ahead
        return (least, most)
    }

    private mutating func characterClass() throws(OperationError) -> RegularExpression.CharacterClass {
        var set = RegularExpression.CharacterClass(ranges: [], isNegated: reader.take("^"))
        repeat {
            if reader.take("[:") { throw invalid("has a named class, which is not supported") }
            let first = try characters()
            guard first[0].count == 1, reader.peek(1) != "]", reader.take("-") else {
                set.ranges += first
                continue
            }
            let last = try characters()[0]
            guard last.count == 1, first[0].lowerBound <= last.lowerBound else { throw invalid("has an invalid range") }
            set.ranges.append(first[0].lowerBound...last.lowerBound)
        } while !reader.take("]")
        return set
    }

    /// Reads one character, or a class such as `\d`.
    private mutating func characters() throws(OperationError) -> Ranges {
        let isEscaped = reader.take("\\")
        guard let scalar = reader.next() else { throw invalid("ends in the middle of a class or an escape") }
        guard isEscaped, scalar.isWordCharacter, scalar != "_" else { return [scalar.value...scalar.value] }
        if let ranges = Self.classes[scalar] { return ranges }
        if scalar != "b", let control = Lexer.controlEscapes[scalar] { return [control.value...control.value] }
        throw invalid("has an unsupported escape")
    }

    private mutating func append(_ piece: Program, to program: inout Program) throws(OperationError) {
        try budget.spend(1 + piece.count / 8)
        program += piece
        if program.count > ExpressionLimits.patternInstructions { throw invalid("is too large") }
    }

    private func invalid(_ reason: String) -> OperationError { OperationError("the pattern \(reason)") }

    /// The gaps around sorted ranges that touch neither each other nor the ends of Unicode.
    private static func complement(_ ranges: Ranges) -> Ranges {
        let starts: [UInt32] = ranges.map { $0.upperBound + 1 }
        let ends: [UInt32] = ranges.map { $0.lowerBound - 1 }
        return zip([0] + starts, ends + [0x10FFFF]).map { $0...$1 }
    }
}
