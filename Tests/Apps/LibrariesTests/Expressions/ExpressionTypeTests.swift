import Expressions
import Foundation
import JSONDocuments
import Primitives
import Testing

struct ExpressionTypeTests {
    private static let order = ExpressionType.object(["id": .string, "total": .number.orNull])
    /// Each variable's type, with values of all its kinds.
    private static let variables: [(name: String, type: ExpressionType, values: [JSONValue])] = [
        ("text", .string.orNull, ["", "1", "id", "true", "1h", "2026-01-01T00:00:00Z", "UTC", "+4930123456", .null]),
        ("count", .int.orNull, [0, 1, 2, .null]), ("price", .number, [1, 2.5]), ("flag", .bool, [true, false]),
        ("order", order.orNull, [["id": "1", "total": 2.5], ["id": "a", "total": .null], .null]),
        ("orders", .list(of: order), [[], [["id": "1", "total": 1], ["id": "", "total": 2.5]]]),
        ("tags", .map(of: .string), [[:], ["id": "1", "a": "b"]]),
        ("any", .dynamic, [.null, true, 1, 1.5, "1", [], ["a"], [1], ["id": ["id": 1]]]),
    ]

    private static func type(of name: String) -> ExpressionType? {
        name == "now" ? .timestamp : variables.first { $0.name == name }?.type
    }

    @Test(arguments: [
        ("text == 42", "fatal line 1, column 6: a value of type string never equals one of type int; convert one"),
        ("text != null && text > 100", "fatal line 1, column 22: '>' cannot be applied to string and int"),
        ("text == 42 || flag", "doubtful line 1, column 6"),
        ("count in ['1', '2']", "fatal line 1, column 7: a value of type int never equals"),
        ("text", "fatal line 1, column 1: expected true or false, found a value of type string"),
        (
            "orders.exists(o, o.totl > 5)",
            "fatal line 1, column 20: there is no field \"totl\"; did you mean \"total\"?"
        ),
        ("has(order.ID)", "fatal line 1, column 1: there is no field \"ID\""),
        (
            "tags.?level == 'gold'",
            "fatal line 1, column 13: a value of type optional never equals one of type string; add"
        ),
        ("text.startsWith(49)", "fatal line 1, column 6: startsWith() needs string, not int"),
        ("now > text", "fatal line 1, column 5: '>' cannot be applied to timestamp and string; convert the string"),
        ("count * 1.5 > 2.0", "fatal line 1, column 7: '*' cannot be applied to int and double"),
        ("price * 1.2 > 2.0", "doubtful line 1, column 7: '*' fails unless both numbers are whole"),
        ("tags.?visits.orValue(0) > 3", "doubtful line 1, column 14: the value is of type string, but its fallback"),
        ("order.?total.orValue('') == '5'", "doubtful line 1, column 14: the value is of type number"),
        ("string(order.?total.orValue('none')) == text", ""),
        ("int(tags.?visits.orValue('0')) > 3 && any.?a.orValue(0) > 3 && tags.?a.orValue(null) == null", ""),
        ("text.id == 'a'", "fatal line 1, column 6: a value of type string has no field \"id\""),
        ("int(text) > 100 && price > count && order.?total.orValue(0) < 2.5", ""),
        ("any.a.b[any] * any * 2 == unknown.size()", ""),
        ("size(orders) == null || tags.level in orders.map(o, o.id)", ""),
    ])
    func `a condition's mistakes name their place and cause`(source: String, expected: String) throws {
        let found = try CELExpression(source).checkCondition(Self.type).mistakes.map {
            "\($0.isFatal ? "fatal" : "doubtful") \($0.error)"
        }
        #expect(expected.isEmpty ? found.isEmpty : found.count == 1 && found[0].hasPrefix(expected), "\(found)")
    }

    @Test func `a placeholder's fallback makes its mistake harmless`() throws {
        let mistakes = try TextTemplate("{{count + text|none}} {{count + text}}").check(Self.type).mistakes
        #expect(mistakes.map(\.isFatal) == [false, true])
    }

    /// The evaluator is the reference: each result has the computed type, and a refused condition never varies.
    @Test func `no expression that can give a useful result is refused`() throws {
        var random = SeededRandom(seed: 93)
        let scopes = (0..<40).map { _ in
            let values = Self.variables.map { ($0.name, $0.values.randomElement(using: &random) ?? .null) }
            return ExpressionScope(Dictionary(uniqueKeysWithValues: values), now: Date(timeIntervalSince1970: 0))
        }
        var refused = 0
        var succeeded = 0
        for round in 0..<3_000 {
            let source = Self.expression(depth: 1 + round % 3, &random)
            guard let expression = try? CELExpression(source) else { continue }
            let report = try TextTemplate("{{ \(source) }}").check(Self.type)
            let results = scopes.compactMap { try? expression.evaluate($0) }
            let stray = results.first { $0 == .null ? report.type.orNull != report.type : !Self.fits($0, report.type) }
            #expect(stray == nil, "\(source) is \(report.type.name)")
            #expect(results.isEmpty || report.fatalMistakes.isEmpty, "\(source)")
            if !expression.checkCondition(Self.type).fatalMistakes.isEmpty {
                #expect(Set(results.compactMap(\.flag)).count < 2, "\(source)")
            }
            if !results.isEmpty { succeeded += 1 }
            if !report.fatalMistakes.isEmpty { refused += 1 }
        }
        #expect(refused > 500 && succeeded > 500, "\(refused) were refused, and \(succeeded) succeeded")
    }

    private static func fits(_ value: JSONValue, _ type: ExpressionType) -> Bool {
        value == .null
            || (!ExpressionType(of: value).excludes(type) && (value.list ?? []).allSatisfy { fits($0, type.item) })
    }

    private static func expression(depth: Int, _ random: inout SeededRandom) -> String {
        let leaves =
            variables.map(\.name) + ["now", "1", "0", "2.0", "'1'", "'id'", "true", "null", "[]", "duration('1h')"]
        guard depth > 0, random.chance(850) else { return leaves.randomElement(using: &random) ?? "" }
        let operators = "== != < >= in + - * / % && ||".split(separator: " ").map { "(_ \($0) _)" }
        let others = """
            (!_) (-_) (_?_:_) [_,_] {'id':_} {_:_} _.id _.?id _.total _.?nope _[_] _[?_] has(_.id) _.?id.orValue(_) \
            _.orValue(_) _.hasValue() _.all(any,_) _.exists(text,_) _.exists_one(any,_) _.filter(count,_) \
            _.map(text,_) \
            _.map(order,_,_) size(_) int(_) double(_) string(_) bool(_) timestamp(_) duration(_) _.join() _.join(_) \
            _.contains(_) _.matches(_) _.trim() _.split(_) _.substring(_) _.indexOf(_,_) _.replace(_,_) _.getHours() \
            _.getHours(_) _.getDate() _.isSamePhone(_) _.phoneSpellings() _.phonePatterns()
            """.split(separator: " ").map(String.init)
        let form = (operators + operators + others).randomElement(using: &random) ?? ""
        return form.replacing("exists_one", with: "exists#one").map { character in
            character == "_" ? "(\(expression(depth: depth - 1, &random)))" : character == "#" ? "_" : String(character)
        }.joined()
    }
}
