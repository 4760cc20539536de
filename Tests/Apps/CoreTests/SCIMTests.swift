import JSONDocuments
import Primitives
import SCIM
import Testing

struct SCIMTests {
    private let user: JSONValue
    /// Filters, each with whether it matches `user`.
    private let facts: [(text: String, holds: Bool)] = #"""
        + USERNAME Eq "ann@EXAMPLE.com"
        + urn:ietf:params:scim:schemas:core:2.0:User:name.familyName co "\"Lee\" ("
        + emails ew ".org"
        + emails[type eq "work" and value sw "a@"]
        + emails[type eq "home"].value eq "b@example.org"
        + meta.created gt "2026-01-01T10:30:00+01:00"
        + title eq null
        + title ne "x"
        + active eq True or title pr and nickName pr
        - emails[type eq "home" and value sw "a@"]
        - externalId eq "e1"
        - meta.created lt "2026-01-01T10:00:00Z"
        - title pr
        """#.split(separator: "\n").map { (String($0.dropFirst(2)), $0.first == "+") }

    init() throws {
        let text = #"""
            {"userName": "Ann@example.com", "externalId": "E1", "active": true, "name": {"familyName": "\"Lee\" (Li)"},
             "emails": [{"type": "work", "value": "a@example.com"}, {"type": "home", "value": "b@example.org"}],
             "meta": {"created": "2026-01-01T10:00:00.000Z"}}
            """#
        user = try JSONParser.parse(Array(text.utf8))
    }

    @Test func randomFiltersFollowBooleanLogic() throws {
        var random = SeededRandom(seed: 7_644)
        func expression(_ depth: Int) -> (text: String, holds: Bool) {
            guard depth > 0 else { return facts[Int.random(in: facts.indices, using: &random)] }
            let (left, right) = (expression(depth - 1), expression(depth - 1))
            switch Int.random(in: 0...2, using: &random) {
            case 0: return ("(\(left.text)) and (\(right.text))", left.holds && right.holds)
            case 1: return ("\(left.text) OR \(right.text)", left.holds || right.holds)
            default: return ("not(\(left.text))", !left.holds)
            }
        }
        for (text, holds) in facts + (0..<200).map({ expression($0 % 4) }) {
            let matches = try Filter(text, for: .user).matches(user)
            #expect(matches == holds, "\(text)")
        }
    }

    @Test func damagedFiltersAndPathsAreReadOrRefusedWith400() throws {
        var random = SeededRandom(seed: 7_643)
        let marks = Array(#"()[]"\.: é"#.unicodeScalars) + ["\u{301}"]
        for round in 0..<2_000 {
            var scalars = Array(
                facts[round % facts.count].text.unicodeScalars.prefix(.random(in: 1...80, using: &random)))
            scalars[Int.random(in: scalars.indices, using: &random)] = marks[round % marks.count]
            let text = String(String.UnicodeScalarView(scalars))
            let operation: JSONValue = ["op": "remove", "path": .text(text)]
            do {
                if Bool.random(using: &random) {
                    _ = try Filter(text, for: .user).matches(user)
                } else {
                    _ = try Patch(["Operations": [operation]], for: .user).applied(to: user)
                }
            } catch let error as SCIMError {
                #expect(error.status == 400, "\(text)")
            }
        }
    }
}
