/// Adds up the weights in one sentence, with negation, intensifiers and contrast.
struct SentenceScore {
    /// A negation applies to this many following words of its clause.
    private static let negationReach = 3
    private static let negations = Lexicon.set(
        """
        not no never none nothing nobody neither nor without hardly barely zero cannot cant dont doesnt didnt isnt arent
        wasnt werent wont wouldnt couldnt shouldnt hasnt havent hadnt aint
        """)
    private static let intensities = Lexicon.table([
        1.5: "very really so extremely absolutely totally utterly completely incredibly truly highly such most super",
        0.5: "slightly somewhat bit little kinda fairly mildly minor",
    ])

    private(set) var value = 0.0
    private var emphasis = 1.0
    private var intensity = 1.0
    private var negatedWords = 0

    init(_ tokens: ArraySlice<Token>) {
        var rest = tokens
        while let token = rest.first {
            if let (length, weight) = Lexicon.phrase(startOf: rest) {
                add(weight)
                rest.removeFirst(length)
                continue
            }
            switch token {
            case .word(let word): read(word)
            case .symbol(let weight): value += weight
            case .clauseEnd, .sentenceEnd:
                negatedWords = 0
                intensity = 1
                emphasis = max(emphasis, 1)
            }
            rest.removeFirst()
        }
    }

    private mutating func read(_ word: String) {
        if word == "but" || word == "however" {
            value = value / 2
            emphasis = 1.5
            negatedWords = 0
        } else if word == "although" || word == "despite" {
            emphasis = 0.5
        } else if word == "and" {
            negatedWords = 0
        } else if Self.negations.contains(word) {
            negatedWords = Self.negationReach
        } else if let factor = Self.intensities[word] {
            intensity = factor
        } else if negatedWords > 0, Lexicon.expectations.contains(word) {
            add(2)
        } else {
            add(Lexicon.weight(of: word) ?? 0)
        }
    }

    /// "Not good" is a complaint, whereas "not bad" is only faint praise.
    private mutating func add(_ weight: Double) {
        let negation = negatedWords == 0 ? 1 : weight > 0 ? -0.8 : -0.4
        value += weight * negation * intensity * emphasis
        negatedWords = max(0, negatedWords - 1)
        intensity = 1
    }
}
