import JSONDocuments

/// A recursive descent parser of filters. `not` binds more tightly than `and`, and `and` more tightly than `or`.
struct FilterParser {
    private static let byteLimit = 4_000
    private static let depthLimit = 16

    private var tokens: ArraySlice<String>
    private var depth = 0

    static func parse(_ text: String, in scope: Attribute) throws -> Filter {
        guard text.utf8.count <= byteLimit else { throw invalid("is longer than \(byteLimit) bytes") }
        var parser = FilterParser(tokens: tokens(of: text)[...])
        let filter = try parser.disjunction(scope)
        if let extra = parser.tokens.first { throw invalid("has an unexpected \(extra)") }
        return filter
    }

    private static func invalid(_ fault: String) -> SCIMError { SCIMError(.invalidFilter, "The filter \(fault).") }

    /// Splits the text into brackets, quoted strings and words.
    private static func tokens(of text: String) -> [String] {
        var tokens: [String] = []
        var rest = text.unicodeScalars[...]
        while let first = rest.popFirst() {
            var token = String.UnicodeScalarView([first])
            switch first {
            case " ": continue
            case "(", ")", "[", "]": break
            case "\"":
                while let next = rest.popFirst() {
                    token.append(next)
                    if next == "\"" { break }
                    if next == "\\", let escaped = rest.popFirst() { token.append(escaped) }
                }
            default:
                while let next = rest.first, !" ()[]\"".unicodeScalars.contains(next) {
                    token.append(rest.removeFirst())
                }
            }
            tokens.append(String(token))
        }
        return tokens
    }

    private mutating func disjunction(_ scope: Attribute) throws -> Filter {
        var alternatives: [Filter] = []
        repeat {
            var terms: [Filter] = []
            repeat { terms.append(try term(scope)) } while take("and")
            alternatives.append(.and(terms))
        } while take("or")
        return alternatives.count == 1 ? alternatives[0] : .or(alternatives)
    }

    private mutating func term(_ scope: Attribute) throws -> Filter {
        if take("not") {
            guard take("(") else { throw Self.invalid("needs ( after not") }
            return .not(try group(scope, until: ")"))
        }
        if take("(") { return try group(scope, until: ")") }
        let (path, leaf) = try Self.attribute(next(), in: scope)
        guard take("[") else { return try comparison(path, leaf) }
        let inner = try group(leaf, until: "]")
        guard tokens.first?.hasPrefix(".") == true else { return .within(path, inner) }
        // Entra ID writes emails[type eq "work"].value eq "…".
        let (subPath, subLeaf) = try Self.attribute(String(next().dropFirst()), in: leaf)
        return .within(path, .and([inner, try comparison(subPath, subLeaf)]))
    }

    private mutating func group(_ scope: Attribute, until bracket: String) throws -> Filter {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.depthLimit else { throw Self.invalid("has more than \(Self.depthLimit) levels") }
        let inner = try disjunction(scope)
        guard take(bracket) else { throw Self.invalid("lacks a closing \(bracket)") }
        return inner
    }

    private mutating func comparison(_ path: [Attribute], _ leaf: Attribute) throws -> Filter {
        if take("pr") { return .present(path) }
        if let value = leaf.child("value") { return try comparison(path + [value], value) }
        let word = try next()
        guard let comparison = Filter.Comparison(rawValue: word.lowercased()) else {
            throw Self.invalid("has the unknown operator \(word)")
        }
        let literal = try next()
        let isQuoted = literal.unicodeScalars.first == "\""
        guard let operand = try? JSONParser.parse(Array((isQuoted ? literal : literal.lowercased()).utf8)),
            operand.text?.utf8.contains(0) != true
        else { throw Self.invalid("has the invalid value \(literal); strings need double quotes") }
        let isEquality = comparison == .eq || comparison == .ne
        if operand == .null, isEquality { return comparison == .ne ? .present(path) : .not(.present(path)) }
        guard leaf.comparable(operand) != nil, isEquality || leaf.type != .boolean else {
            throw Self.invalid("cannot apply \(word) \(literal) to \(leaf.name), whose type is \(leaf.type.rawValue)")
        }
        return .compare(path, comparison, operand)
    }

    private static func attribute(_ name: String, in scope: Attribute) throws -> ([Attribute], Attribute) {
        guard let path = scope.resolve(name), let leaf = path.last else {
            throw invalid("has the unknown attribute \(name)")
        }
        return (path, leaf)
    }

    private mutating func next() throws -> String {
        guard let token = tokens.popFirst() else { throw Self.invalid("ends too early") }
        return token
    }

    private mutating func take(_ word: String) -> Bool {
        guard tokens.first?.lowercased() == word else { return false }
        tokens.removeFirst()
        return true
    }
}
