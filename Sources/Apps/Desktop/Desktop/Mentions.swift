import AppCore

/// Finds the colleagues whom a text names as `@Full Name` or `@username`.
package struct Mentions: Sendable {
    package struct Colleague: Equatable, Sendable {
        package let id: String
        let name: String
        let username: String

        package init(id: String, name: String, username: String) {
            self.id = id
            self.name = name
            self.username = username
        }
    }

    package let colleagues: [Colleague]

    package init(colleagues: [Colleague]) { self.colleagues = colleagues }

    /// Returns the text after `@` that names only this colleague: the name, unless another has it too.
    package func handle(of colleague: Colleague) -> String {
        let name = colleague.name.lowercased()
        let isShared = colleagues.contains {
            $0.id != colleague.id && ($0.name.lowercased() == name || $0.username.lowercased() == name)
        }
        return isShared ? colleague.username : colleague.name
    }

    /// Returns each colleague once, in the order of the text, with the mention as it was written.
    ///
    /// The longest name or username wins, and its accents can be left out. A name that fits two colleagues equally, and
    /// the `@` of a mail address, mention nobody.
    package func find(in text: String) -> [(colleague: Colleague, text: String)] {
        let keys = Set(colleagues.flatMap { [$0.name.searchKey, $0.username.searchKey] })
        let starts = Set(keys.flatMap { key in key.indices.map { String(key[...$0]) } })
        var found: [(colleague: Colleague, text: String)] = []
        for start in text.indices where text[start] == "@" && !(text[..<start].last.map(Self.isWordPart) ?? false) {
            let rest = text[text.index(after: start)...]
            var key = ""
            var written: Substring?
            for end in rest.indices {
                key += String(rest[end]).searchKey
                guard starts.contains(key) else { break }
                if keys.contains(key), !Self.continuesWord(rest[end...].dropFirst()) { written = rest[...end] }
            }
            guard let written, let match = colleague(named: String(written)),
                !found.contains(where: { $0.colleague == match })
            else { continue }
            found.append((match, "@" + written))
        }
        return found
    }

    /// Prefers the exact spelling, and then a username to a name.
    private func colleague(named written: String) -> Colleague? {
        for form: (String) -> String in [{ $0.lowercased() }, { $0.searchKey }] {
            for handle in [\Colleague.username, \.name] {
                let matches = colleagues.filter { form($0[keyPath: handle]) == form(written) }
                if !matches.isEmpty { return matches.count == 1 ? matches.first : nil }
            }
        }
        return nil
    }

    /// Scripts without letter case are mostly written without spaces, so their letters do not continue a word.
    private static func isWordPart(_ character: Character) -> Bool {
        character.isCased || (character.isASCII && character.isNumber) || character == "_"
    }

    /// A full stop ends the sentence in `@sam.`, but not the username in `@sam.lee`.
    private static func continuesWord(_ rest: Substring) -> Bool {
        let next = rest.first.map(".-@".contains) == true ? rest.dropFirst().first : rest.first
        return next.map(isWordPart) ?? false
    }
}
