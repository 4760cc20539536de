import HTTPServing
import JSONDocuments
import Primitives
import Testing

@Suite struct HTTPServingTests {
    @Test func `the entity tag parser agrees with the grammar in the OpenAPI document`() throws {
        let grammar = try Regex(EntityTags.pattern)
        let pieces: [String] = ["\"1\"", "\"a,b\"", "W/", ",", ", ", " ,", "\"", "x", "é"]
        var random = SeededRandom(seed: 1)
        for _ in 0..<2_000 {
            var header = ""
            for _ in 0..<random.next() % 6 { header += pieces[Int(random.next() % 9)] }
            // The HTTP parser removes spaces around a value.
            guard header.first != " ", header.last != " " else { continue }
            let isValid = try grammar.wholeMatch(in: header) != nil
            #expect((EntityTags(header) != nil) == isValid, "\(header)")
        }
    }

    @Test func `configured origins are written as browsers send them`() {
        #expect(APIPolicy.origin("HTTPS://Crm.Example.com:443/") == "https://crm.example.com")
        #expect(APIPolicy.origin("http://[::1]:443") == "http://[::1]:443")
        let invalid: [String] = ["", "null", "example.com", "https://example.com/app", "https://*.example.com"]
        #expect(invalid.compactMap(APIPolicy.origin).isEmpty)
    }

    @Test func `a rate of zero turns the limit off`() {
        var policy = APIPolicy()
        (policy.requestsPerSecond, policy.burst) = (0, 1)
        let limiter = ClientLimiter(policy)
        for _ in 0..<10 { #expect(limiter.take(.subject("crm")) == nil) }
    }

    @Test func `an overlong time is refused before it is parsed`() {
        let time = "2026-01-01T00:00:00." + String(repeating: "0", count: 200) + "Z"
        #expect(Schema.time.problems(of: .text(time)).count == 1)
    }
}
