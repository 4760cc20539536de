import Cluster
import ContactCentre
import JSONDocuments
import Primitives
import Routing
import RuleDocuments
import Testing

/// JSON mappings, and the refusal of fields and commands that are above the version floor.
@Suite struct DeclaredFieldTests {
    struct Desk: WireValue, Equatable {  // wire: since=23
        var name = ""
        var callback = CallbackRules()
        var hold = TimeSpan.seconds(30)  // wire: since=24
    }

    private static let mapping: JSONMapping<Desk> = {
        var mapping = JSONMapping("Desk", blank: Desk())
        mapping.validate = { $0.hold > $0.callback.gap ? [FieldProblem("/holdSeconds", "too long")] : [] }
        mapping.add("name", \.name, .text(1...5), .required)
        mapping.add("callback", \.callback, .object(CallbackRules.json), .omitDefault)
        mapping.add("holdSeconds", \.hold, .wholeSeconds(1...600), description: "The longest hold.")
        return mapping
    }()

    @Test func `one declaration gives the schema, the default and both conversions`() {
        let expected = Schema.Field.optional("holdSeconds", .integer(1...600), standard: 30, "The longest hold.")
        #expect(Self.mapping.fields.last?.schema == expected)
        var problems: [FieldProblem] = []
        let plain = Self.mapping.read(["name": "a", "holdSeconds": .null], &problems)
        #expect(JSONValue.object(Self.mapping.members(of: plain)) == ["name": "a", "holdSeconds": 30])
        let full = Self.mapping.read(["name": "a", "holdSeconds": 9, "callback": ["enabled": true]], &problems)
        #expect(full.hold == .seconds(9) && full.callback.isEnabled)
        #expect(Self.mapping.read(.object(Self.mapping.members(of: full)), &problems) == full)
        #expect(problems == [])
    }

    @Test func `a rule across fields is reported at its place in a list`() {
        var problems: [FieldProblem] = []
        let desks = JSONCodec<[Desk]>.list(.object(Self.mapping), 0...2)
        _ = desks.read([["name": "a"], ["name": "b", "holdSeconds": 301]], "/desks", &problems)
        #expect(problems == [FieldProblem("/desks/1/holdSeconds", "too long")])
    }

    @Test func `an added field needs its format only when it differs from its default`() {
        #expect(Self.mapping.members(of: ["name": "a", "holdSeconds": 9], above: .v23) == ["holdSeconds"])
        #expect(Self.mapping.members(of: ["name": "a", "holdSeconds": 30], above: .v23) == [])
        #expect(Self.mapping.members(of: ["name": "a", "holdSeconds": 9], above: .v24) == [])
    }

    @Test(arguments: [FormatVersion.v23, .v24])
    func `a command above the version floor is not sent`(format: FormatVersion) async throws {
        try await TestServer.run(placing: { $0.floor = format.floor }) { server in
            do {
                let reply = try await server.system.erasures.send(.register("crm", owner: "crm"))
                #expect(format == .v24 && reply.participants.count == 1)
            } catch let error as FormatUnavailable {
                #expect(format == .v23 && error.current == .v23 && error.required == .v24)
            }
        }
    }
}
