/// Recognizes the phrases that every bot must understand, in English, German, French and Spanish.
package enum Phrases {
    private static let people = set(
        """
        agent agents human humans person representative operator advisor adviser someone somebody mitarbeiter \
        mitarbeiterin mensch menschen berater conseiller humain agente humano persona operador
        """)
    private static let requesting = set(
        """
        speak talk chat connect transfer put through give real live actual customer service support staff pass over \
        rather prefer instead wish contact call right away immediately stop bot forget never mind nevermind ich \
        mochte will mit einem einen einer bitte sprechen reden je veux voudrais parler un une vous plait il quiero \
        hablar con una por favor
        """)
    private static let addressing = [
        "speak to", "speak with", "talk to", "talk with", "chat with", "connect me to", "connect me with",
        "transfer me to", "put me through to",
    ]
    private static let greetings = set("hi hello hey morning afternoon evening hallo guten bonjour salut hola buenos")
    private static let courtesies = set(
        "good day there you very much so a lot please i am m for now it s that is else more tag dias bitte")
    private static let agreeing = set("yes y yeah yep yup sure ok okay correct right ja oui si")
    private static let declining = set("no n nope nah nothing nein non")
    private static let parting = set("bye goodbye all done thanks thank cheers danke tschuss merci gracias adios")
    private static let cancelling = set("cancel stop forget nevermind never mind abbrechen annuler cancelar")

    /// Whether the customer asks for a person. "My travel agent lost the ticket" does not.
    package static func requestsAgent(_ text: String) -> Bool {
        Words.sentences(of: text).contains { sentence in
            let words = Words.of(sentence)
            guard let index = words.firstIndex(where: people.contains) else { return false }
            let before = words[..<index].suffix(8)
            let verbs = before.drop { $0 == "no" || $0 == "not" }
            guard !verbs.contains("not"), !before.joined(separator: " ").contains("don t") else { return false }
            let lead = before.filter { !["a", "an", "the", "real", "live", "actual"].contains($0) }
            if addressing.contains(where: lead.joined(separator: " ").hasSuffix) { return true }
            return !before.contains("my")
                && words.allSatisfy { people.contains($0) || requesting.contains($0) || Words.filler.contains($0) }
        }
    }

    package static func isGreeting(_ text: String) -> Bool { consists(text, of: greetings) }

    package static func isYes(_ text: String) -> Bool { consists(text, of: agreeing, with: parting) }

    package static func isNo(_ text: String) -> Bool { consists(text, of: declining, with: parting) }

    /// Whether the customer has no further request.
    package static func isParting(_ text: String) -> Bool {
        isNo(text) || consists(text, of: parting, with: ["ok", "okay", "great", "perfect"])
    }

    /// Whether the customer gives up the present task.
    package static func isCancellation(_ text: String) -> Bool { consists(text, of: cancelling, with: declining) }

    private static func consists(_ text: String, of required: Set<String>, with allowed: Set<String> = []) -> Bool {
        let words = Words.of(text)
        return words.contains(where: required.contains)
            && words.allSatisfy { required.contains($0) || allowed.contains($0) || courtesies.contains($0) }
    }

    /// Whether the text has no subject, as in "ok, thanks" or "hello".
    package static func isSmallTalk(_ text: String) -> Bool {
        isGreeting(text) || isYes(text) || isParting(text) || Words.roots(of: text).isEmpty
    }

    private static func set(_ words: String) -> Set<String> { Set(words.split(separator: " ").map(String.init)) }
}
