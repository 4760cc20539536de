import AppCore
import JSONDocuments
import Testing

@Suite struct ModelTests {
    private enum Size: String, Choice {
        case small, large
    }

    private struct Part: APIModel, Equatable {
        static let rules = ["count": FieldRule(.integer(1...9), standard: 1)]
        let name: String
        let count: Int
    }

    private struct Order: APIModel {
        static let rules = ["size": FieldRule(standard: "small"), "parts": FieldRule(count: 1...2, unique: "name")]
        let size: Size
        let parts: [Part]
        let note: String?

        func problems() -> [FieldProblem] { note == "no" ? [FieldProblem("/note", "is refused")] : [] }
    }

    @Test func `the schema follows from the fields and their rules`() {
        let part = Schema.object([
            .required("name", .text(0...65_536)), .optional("count", .integer(1...9), standard: 1),
        ])
        let order = Schema.object([
            .optional("size", .choice(["small", "large"]), standard: "small"),
            .required("parts", .list(.named("Part", part), 1...2, unique: "name")),
            .optional("note", .text(0...65_536)),
        ])
        #expect(Order.schema == .named("Order", order))
    }

    @Test func `defaults fill absent and null fields at any depth`() throws {
        let order = try Order(json: ["size": .null, "parts": [["name": "a"], ["name": "b", "count": 2.0]]])
        #expect(order.size == .small && order.note == nil)
        #expect(order.parts == [Part(name: "a", count: 1), Part(name: "b", count: 2)])
    }

    @Test func `each fault is reported at its field`() {
        let cases: [(JSONValue, [String])] = [
            (
                ["parts": [["name": "a", "count": 10], ["name": "a"]], "colour": 1],
                ["/parts/0/count", "/parts/1/name", "/colour"]
            ),
            (["parts": [["name": "a\0"]]], ["/parts/0/name"]), (["parts": [["name": "a"]], "note": "no"], ["/note"]),
            ([], [""]),
        ]
        for (json, pointers) in cases {
            let problem = #expect(throws: Problem.self) { try Order(json: json) }
            #expect(problem?.status == 422 && problem?.fields.map(\.pointer) == pointers, "\(json)")
        }
    }
}
