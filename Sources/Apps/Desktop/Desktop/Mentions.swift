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
    /// The longest handle wins. A name that two colleagues have, and the `@` of a mail address, mention nobody.
    package func find(in text: String) -> [(colleague: Colleague, text: String)] {
        let handles = colleagues.flatMap { [(handle(of: $0), $0), ($0.username, $0)] }
            .map { (text: $0.lowercased(), length: $0.count, colleague: $1) }.sorted { $0.length > $1.length }
        var found: [(colleague: Colleague, text: String)] = []
        for start in text.indices where text[start] == "@" && !(text[..<start].last.map(Self.isWordPart) ?? false) {
            let rest = text[text.index(after: start)...]
            let match = handles.first {
                rest.prefix($0.length).lowercased() == $0.text && !Self.continuesWord(rest.dropFirst($0.length))
            }
            guard let match, !found.contains(where: { $0.colleague == match.colleague }) else { continue }
            found.append((match.colleague, "@" + rest.prefix(match.length)))
        }
        return found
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
