/// Tells English from other languages by script and by their most frequent words.
package enum Language {
    /// A text of this many words is foreign if it has no known English one.
    private static let conclusiveLength = 5
    private static let english = Lexicon.set(
        """
        the and of for with from that this these those it its is are were be been have has had you your my our we they
        their he she his her i im not dont what when where why how who which can could would should just about at out up
        by or if but there here new now today get got please does did all any some more after
        """)
    /// Also frequent in other languages, so they do not outweigh foreign words.
    private static let shared = Lexicon.set("a an in on to so no was will do as me")
    private static let foreign = Lexicon.set(
        """
        der die das und ist nicht ich ein eine mit auf sehr für zu sie wir mein meine habe von bei aber auch kein wie
        le les des est et je une pas pour que qui très avec mon vous dans du sur cest jai mais
        el los las es muy por para una con del pero mi está más gracias de la en un
        il che di è molto sono della grazie não muito uma com meu é obrigado
        het een niet van ik voor zijn och att är inte jag og ikke det nie się jest bardzo bir çok bu yang dan tidak ini
        """)

    /// Returns `en` for `en-GB`, and nil for a tag that names no language, such as `und` or the private `qme`.
    package static func code(of tag: String?) -> String? {
        guard let code = tag?.prefix(while: \.isLetter).lowercased(), (2...3).contains(code.utf8.count) else {
            return nil
        }
        let isPrivate = code.count == 3 && ("qaa"..."qtz").contains(code)
        return isPrivate || ["und", "mul", "zxx", "art"].contains(code) ? nil : code == "eng" ? "en" : code
    }

    static func isEnglish(_ tokens: [Token], declared: String?) -> Bool {
        let words = tokens.compactMap(\.word)
        guard !words.isEmpty else { return tokens.contains { if case .symbol = $0 { true } else { false } } }
        let letters = words.flatMap(\.unicodeScalars)
        let own = words.count(where: english.contains)
        let other = words.count(where: foreign.contains)
        guard declared ?? "en" == "en", letters.count(where: \.isASCII) * 4 >= letters.count * 3, other <= own else {
            return false
        }
        if declared != nil || own > 0 || words.count < conclusiveLength { return true }
        return words.contains { shared.contains($0) || Lexicon.weight(of: $0) != nil }
    }
}
