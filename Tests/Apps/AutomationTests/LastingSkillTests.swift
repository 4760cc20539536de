import Flows
import JSONDocuments
import TandemSDK
import Testing

@Suite struct LastingSkillTests {
    private func lasting(in queue: JSONValue) -> [String] {
        var german = SkillRequest("german")
        german.supplementary = true
        return [SkillRequest("tax", minimumProficiency: 4), german].lasting(in: queue).map { request in
            request.skill + (request.minimumProficiency.map { " \($0)" } ?? "")
        }
    }

    @Test func `a queue requires the skills that none of its rules relaxes`() {
        #expect(lasting(in: [:]) == ["tax 4.0", "german"])
        #expect(lasting(in: ["routing": ["rings": [["dropSkills": ["tax"]]]]]) == ["german"])
        let cascade: JSONValue = [["lowerMinimumBy": 1], ["lowerMinimumBy": 1, "dropSupplementary": true]]
        #expect(lasting(in: ["routing": ["cascade": cascade]]) == ["tax 2.0"])
    }

    @Test func `members need no skills if the queue ignores them or can add groups`() {
        #expect(lasting(in: ["evaluation": "disregardSkills"]).isEmpty)
        #expect(lasting(in: ["routing": ["rings": [["addGroups": ["experts"]]]]]).isEmpty)
        #expect(lasting(in: ["routing": ["then": "conditionalGroups"]]).isEmpty)
    }
}
