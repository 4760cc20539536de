import Expressions
import Foundation
import JSONDocuments
import Primitives
import Testing

struct ExpressionPropertyTests {
    /// Returns seeded random sequences of the pieces, which are separated by spaces.
    private func texts(_ count: Int, from pieces: String) -> [String] {
        var random = SeededRandom(seed: 1)
        let choices = pieces.components(separatedBy: " ") + [" "]
        return (0..<count).map { _ in
            (0..<random.pick(0...8)).compactMap { _ in choices.randomElement(using: &random) }.joined()
        }
    }

    private func failure(_ source: String, _ value: JSONValue = .null) -> String {
        do { _ = try CELExpression(source).evaluate(ExpressionScope(["x": value])) } catch { return "\(error)" }
        return ""
    }

    @Test func errorsHaveAPositionAndNeverQuoteData() {
        let pieces = #"x x x.a x[x.a] int(x.a) 1 .5 e - + / ! ? : ( ) [ ] { } , ' \ .? .map(x, .matches( && in 0x é"#
        let failures = texts(3_000, from: pieces).map { failure($0, ["a": "secret("]) }.filter { !$0.isEmpty }
        let wrong = failures.filter { !$0.hasPrefix("line 1, column ") || $0.contains("secret") }
        #expect(wrong.isEmpty && failures.count < 2_950)
    }

    @Test func valuesStayDataInEveryDestination() throws {
        let json = try TextTemplate(#"{"a\"": "<{{x}}>", "b": {{x}}}"#)
        let url = try TextTemplate("https://crm.example/a/_{{x}}/b?q={{x}}&r=1")
        for text in texts(500, from: "\" \\ / .. ? # & = % %2F + @ {{x}} } , \r \n \0 \u{301} é 😀 a") {
            let scope = ExpressionScope(["x": .text(text)])
            let body = try JSONParser.parse(Array(json.render(scope, for: .json).utf8))
            let parts = URLComponents(string: try url.render(scope, for: .url))
            let segments = parts?.percentEncodedPath.split(separator: "/").compactMap(\.removingPercentEncoding)
            let decoded = [body.members?.compactMap(\.value.text), segments, parts?.queryItems?.compactMap(\.value)]
            let expected: [[String]?] = [["<\(text)>", text], ["a", "_" + text, "b"], [text, "1"]]
            #expect(decoded == expected)
        }
    }

    @Test func timestampsAndDurationsSurviveConversionToText() throws {
        var random = SeededRandom(seed: 1)
        let roundTrip = try CELExpression(
            "[timestamp(s) + duration(d)].all(t, timestamp(string(t)) - timestamp(s) == duration(string(duration(d))))")
        for _ in 0..<300 {
            let seconds = random.pick(-50_000_000_000...240_000_000_000)
            let scope = ExpressionScope(["s": .integer(seconds), "d": .text("\(random.pick(.min ... .max))ns")])
            #expect(try roundTrip.isTrue(scope))
        }
    }

    @Test func limitsStopLargeWork() {
        func times(_ count: Int, _ text: String) -> String { String(repeating: text, count: count) }
        let cases: [(source: String, message: String)] = [
            (times(9_000, "1"), "longer than 8192 bytes"),
            (times(4_000, "("), "100 levels"),
            (times(4_000, "!") + "true", "100 levels"),
            (times(4_000, "1+") + "1", "100 levels"),
            ("[x]" + times(25, ".map(a, [a, a])"), "larger than 2 MiB"),
            ("[1]" + times(40, ".map(a, [a])"), "32 levels"),
            ("x.replace('a', x)", "larger than 2 MiB"),
            ("x.split('').all(a, x != '') || true", "200000 steps"),
            ("x.matches('(a?){500}b')", "200000 steps"),
            ("x.matches('(a{1000}){1000}')", "too large"),
            ("x.matches('\(times(500, "("))')", "too deeply"),
        ]
        for (source, message) in cases { #expect(failure(source, .text(times(4_000, "a"))).contains(message)) }
    }
}
