/// Recognizes a customer's refusal to answer a question.
extension Phrasebook {
    /// The most characters of a refusal. A longer message tells something.
    private static let refusalLength = 120
    /// The most words between "I don't want to" and "give", and after that.
    private static let gapLimit = 3
    private static let objectLimit = 6

    /// Whether the message refuses the information, as "skip" and "I'd rather not say" do.
    package func withholds(_ text: String) -> Bool {
        guard text.count <= Self.refusalLength else { return false }
        let whole = read(text)
        if whole.consists(of: [.skipping]) || whole.ends(with: .withholding) { return true }
        return text.split(whereSeparator: ",.!?;\n،؟、。！？".contains).contains { clause in
            read(String(clause)).rests(after: .unwilling).contains { rest in
                // "I'm not giving" has both parts.
                let hasVerb = read(String(clause.dropLast(rest.count))).ends(with: .disclosing)
                let following = read(String(rest))
                return hasVerb
                    ? following.count <= Self.objectLimit
                    : following.has(.disclosing, within: Self.gapLimit, followedByAtMost: Self.objectLimit)
            }
        }
    }

    /// Whether the message is only a no, as "no thanks" and "I'd rather not" are.
    package func declines(_ text: String) -> Bool {
        text.count <= Self.refusalLength && read(text).consists(of: [.declining, .unwilling], allowing: [.courtesy])
    }

    /// Whether "no" is an answer to a question, as it is to "Any special requests?".
    package func isPolar(_ question: String) -> Bool {
        question.split(whereSeparator: ".!?\n؟。！？".contains).map { read(String($0)) }.contains {
            !$0.rests(after: .polarQuestion).isEmpty || $0.ends(with: .polarQuestion)
        }
    }
}
