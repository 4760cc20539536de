import ConfigurationBatches
import JSONDocuments
import Primitives
import Testing
import TextFiles
import YAMLDocuments

@Suite struct YAMLTests {
    private static let fragments =
        "a|ü|😀| |\n|\t|\"|'|\\|: |#|- |,|[|{|*|<<|no|null|007|1e3|~|\u{85}|\u{2028}|\u{0}|\u{301}".unicodeScalars.split(
            separator: "|"
        ).map { String($0) }

    private func read(_ text: String) throws(TextFileError) -> JSONValue {
        try YAMLParser.document(in: Array(text.utf8), byteLimit: 1 << 16)?.json() ?? .null
    }

    @Test(arguments: [
        (
            "[1, 1.5, yes, true, '1', ~, 08:30, 0x10, 0o7, !!str 2, !!int '3']",
            #"[1,1.5,"yes",true,"1",null,"08:30",16,7,"2",3]"#
        ),
        ("[&a {x: 1, y: 1}, {<<: [*a, {y: 2, z: 2}], x: 3}]", #"[{"x":1,"y":1},{"x":3,"y":1,"z":2}]"#),
        ("---\n---\n'<<': 1\n---\n", #"{"<<":1}"#), (#"{"a": "\ud83d\ude00\\ud83d"}"#, #"{"a":"😀\\ud83d"}"#),
    ])
    func followsTheCoreSchemaAndMerges(yaml: String, json: String) throws {
        #expect(try read(yaml) == JSONParser.parse(Array(json.utf8)))
    }

    @Test(arguments: [
        ("a: 1\na: 2", "occurs twice"), ("\n&a [*a]", "no complete anchor"), ("\n<<: 1", "needs a mapping"),
        ("\na: {{name}}", "a key is a list"), ("a\n--- b", "second document"), ("\na: !env X", "tag !env"),
        ("a: &a [[[[[[[[[[[[]]]]]]]]]]]]\nb: [[[[[[[[[[[[*a]]]]]]]]]]]]", "nested"), ("a:\n\tb: 1", "not valid YAML"),
        ("a: &a \(String(repeating: "x", count: 30_000))\nb: [*a, *a]", "expand too far"),
    ])
    func namesTheLineAndCauseOfARefusal(yaml: String, cause: String) {
        let error = #expect(throws: TextFileError.self) { try read(yaml) }
        #expect(error?.line == 2 && error?.reason.contains(cause) == true)
    }

    @Test func randomValuesAreReadAsTheyWereWritten() throws {
        var random = SeededRandom(seed: 7)
        for _ in 0..<500 {
            let value = value(depth: 3, &random)
            #expect(try read(YAMLWriter.text(of: value)) == value)
        }
    }

    @Test func everyChangeOfARandomValueIsADifference() {
        var random = SeededRandom(seed: 8)
        for _ in 0..<500 {
            let (before, after) = (value(depth: 2, &random), value(depth: 2, &random))
            #expect(FieldDifference.between(before, after).isEmpty == (before == after))
        }
    }

    private func value(depth: Int, _ random: inout SeededRandom) -> JSONValue {
        let count = Int.random(in: 0...3, using: &random)
        let text = (0..<count).compactMap { _ in Self.fragments.randomElement(using: &random) }.joined()
        switch Int.random(in: 0...(depth > 0 ? 7 : 3), using: &random) {
        case 0: return count == 0 ? .flag(true) : .number(Double(count) - 1.25)
        case 1...3: return .text(text)
        case 4, 5: return .list((0..<count).map { _ in value(depth: depth - 1, &random) })
        default:
            return .object(
                (0..<count).map { .init(text + String(repeating: "k", count: $0), value(depth: depth - 1, &random)) })
        }
    }
}
