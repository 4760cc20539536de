import Expressions
import Foundation
import JSONDocuments

/// Finds all mistakes in an action's names, templates and expressions.
struct ActionCheck {
    private let action: DataAction
    private(set) var problems: [FieldProblem] = []

    init(_ action: DataAction) {
        self.action = action
        if [action.rest != nil, action.graphql != nil, action.sql != nil].count(where: { $0 }) != 1 {
            add("", "needs exactly one of rest, graphql and sql")
        }
        for (index, input) in action.inputs.enumerated() { check(name: input.name, at: "/inputs/\(index)/name") }
        if let rest = action.rest { check(rest) }
        if let graphql = action.graphql { check(graphql) }
        if let sql = action.sql, Self.quotesValue(check(template: sql.query, at: "/sql/query")) {
            add("/sql/query", "must have no quotes around {{ }}, because each one is a bound parameter")
        }
        for index in action.outputs.indices { check(output: index) }
    }

    /// Joins the mistakes of one field, because a form shows one message for each.
    private mutating func add(_ pointer: String, _ detail: String) {
        let earlier = problems.last?.pointer == pointer ? problems.removeLast().detail + ". " : ""
        problems.append(FieldProblem(pointer, earlier + detail))
    }

    private mutating func check(name: String, at pointer: String) {
        guard !CELExpression.isVariableName(name) else { return }
        add(pointer, "must be letters, digits and _, must not start with a digit, and must not be a reserved word")
    }

    private mutating func check(_ rest: RESTRequest) {
        check(path: rest.path, headers: rest.headers, at: "/rest")
        for (list, parameters) in [("query", rest.query), ("form", rest.form)] {
            for (index, parameter) in parameters.enumerated() {
                let pieces = check(template: parameter.value, at: "/rest/\(list)/\(index)/value")
                // A form field often holds prose, in which double quotes have no syntax.
                if parameter.quoting == nil, Self.enclosesValue(pieces, in: list == "form" ? "'" : "'\"") {
                    add("/rest/\(list)/\(index)/quoting", "is required for a value between quotes")
                } else if parameter.quoting == nil, Self.comparesValue(pieces, mayBeProse: list == "form") {
                    add(
                        "/rest/\(list)/\(index)/quoting",
                        "is required for a value after a comparison operator, where text could change the query")
                }
            }
        }
        if rest.method == "GET", rest.body != nil || !rest.form.isEmpty { add("/rest/method", "allows no body") }
        if rest.acceptedStatuses.contains(401) { add("/rest/acceptedStatuses", "must not contain 401") }
        guard let body = rest.body else { return }
        let pieces = check(template: body, at: "/rest/body")
        let example = pieces.enumerated().map { $0 == 0 ? $1 : "\($0)\($1)" }.joined()
        do {
            if !pieces.isEmpty { _ = try JSONParser.parse(Array(example.utf8)) }
        } catch {
            add("/rest/body", "is not JSON with a number in place of each {{ }}: \(error)")
        }
        if !rest.form.isEmpty { add("/rest/form", "cannot be combined with a JSON body") }
    }

    private mutating func check(_ graphql: DataAction.GraphQLRequest) {
        check(path: graphql.path, headers: graphql.headers, at: "/graphql")
        if graphql.query.contains("{{") { add("/graphql/query", "takes inputs as variables such as $id, not as {{ }}") }
        for variable in graphql.query.matches(of: #/\$(\w+)\s*:/#).map({ String($0.1) })
        where !action.inputs.contains(where: { $0.name == variable }) {
            add("/graphql/query", "declares the variable $\(variable), which is not an input")
        }
    }

    private mutating func check(path: String, headers: [RESTRequest.Header], at pointer: String) {
        // Without the slash, a path would continue the name of the host.
        if !path.isEmpty, path.utf8.first != UInt8(ascii: "/") { add(pointer + "/path", "must start with /") }
        let pieces = check(template: path, at: pointer + "/path")
        if pieces.joined().utf8.contains(where: { $0 <= 0x20 || $0 >= 0x7F || $0 == UInt8(ascii: "#") }) {
            add(pointer + "/path", "must be ASCII without spaces or #")
        }
        if Self.enclosesValue(pieces.map { $0.removingPercentEncoding ?? $0 }, in: "'\"") {
            add(pointer + "/path", "cannot quote a value; use a parameter with quoting")
        } else if pieces.joined().contains("?") {
            // The equals sign after a parameter's name is not a comparison.
            let values = pieces.drop { !$0.contains("?") }.map { $0.replacing(#/[?&][^&=]*=/#, with: "&") }
            if Self.comparesValue(values.map { $0.replacing("+", with: " ").removingPercentEncoding ?? $0 }) {
                add(pointer + "/path", "cannot compare a value; use a parameter with quoting")
            }
        }
        for (index, header) in headers.enumerated() {
            let place = "\(pointer)/headers/\(index)"
            let name = header.name.lowercased()
            if RESTRequest.transportHeaders.contains(name) { add(place + "/name", "is set by Tandem") }
            if name == "authorization" { add(place + "/name", "belongs in the integration, which keeps it secret") }
            if header.value.utf8.contains(where: { $0 < 0x20 }) { add(place + "/value", "must be one line") }
            check(template: header.value, at: place + "/value")
        }
    }

    /// Returns the text around the placeholders, or no pieces if the template has a syntax error.
    @discardableResult
    private mutating func check(template source: String, at pointer: String) -> [String] {
        do {
            let template = try TextTemplate(source)
            check(template.references, among: ["input", "now"], at: pointer)
            return template.literals
        } catch {
            for mistake in error.errors { add(pointer, "At \(mistake)") }
            return []
        }
    }

    /// Returns whether a placeholder directly follows a single quote, as in a query language.
    private static func quotesValue(_ pieces: [String]) -> Bool {
        pieces.dropLast().contains { $0.hasSuffix("'") || $0.hasSuffix("'%") }
    }

    /// Returns whether a placeholder follows a comparison operator of SOQL, OData or Zendesk's search.
    /// - Parameter mayBeProse: whether to allow operators that are also common in sentences and HTML.
    private static func comparesValue(_ pieces: [String], mayBeProse: Bool = false) -> Bool {
        let certain = #/(?:=|\s[<>]+\s|\s(?:eq|ne|gt|ge|lt|le)\s)[\s(]*$/#
        let possible = #/(?:[<>]|\s(?:like|in|has|includes|excludes)[\s(])[\s(]*$|[a-z]:$/#
        return pieces.dropLast().map { $0.lowercased() }.contains {
            $0.contains(certain) || (!mayBeProse && $0.contains(possible))
        }
    }

    /// Returns whether a placeholder is anywhere between quotes. An apostrophe within a word opens none.
    private static func enclosesValue(_ pieces: [String], in quotes: String) -> Bool {
        for piece in pieces.dropLast() {
            var opening: Character?
            // A later piece follows a value, which counts as a word.
            var followsWord = piece != pieces[0]
            for character in piece {
                if character == opening {
                    opening = nil
                } else if opening == nil, !followsWord, quotes.contains(character) {
                    opening = character
                }
                followsWord = character.isLetter || character.isNumber
            }
            if opening != nil { return true }
        }
        return quotesValue(pieces)
    }

    private mutating func check(output index: Int) {
        let output = action.outputs[index]
        let pointer = "/outputs/\(index)"
        check(name: output.name, at: pointer + "/name")
        do {
            let references = try CELExpression(output.value).references
            let response = action.sql == nil ? ["body", "status", "headers", "baseUrl"] : ["rows"]
            check(references, among: response + ["input", "output", "now"], outputs: index, at: pointer + "/value")
            if !output.sensitive, references.contains(where: action.isSensitive) {
                add(pointer + "/value", "reads a sensitive field, so this output must be sensitive too")
            }
        } catch {
            for mistake in error.errors { add(pointer + "/value", "At \(mistake)") }
        }
    }

    /// - Parameter outputs: the number of outputs that are already mapped.
    private mutating func check(
        _ references: [VariableReference], among variables: [String], outputs: Int = 0, at pointer: String
    ) {
        let fields = ["input": action.inputs.map(\.name), "output": action.outputs.prefix(outputs).map(\.name)]
        for reference in references {
            let place = "At line \(reference.line), column \(reference.column)"
            if !variables.contains(reference.name) {
                add(pointer, "\(place): '\(reference.name)' is unknown; use \(variables.joined(separator: ", "))")
            } else if reference.path.count > 1, fields[reference.name]?.contains(reference.path[1]) == false {
                let kind = reference.name == "input" ? "input" : "earlier output"
                add(pointer, "\(place): there is no \(kind) '\(reference.path[1])'")
            }
        }
    }
}

extension DataAction {
    /// Returns whether a reference can read a sensitive input or output.
    func isSensitive(_ reference: VariableReference) -> Bool {
        let paths =
            inputs.filter(\.sensitive).map { ["input", $0.name] }
            + outputs.filter(\.sensitive).map { ["output", $0.name] }
        return paths.contains { $0.starts(with: reference.path.prefix(2)) }
    }
}
