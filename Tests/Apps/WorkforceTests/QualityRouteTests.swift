import AppCore
import AppsTestSupport
import Database
import HTTPTypes
import JSONDocuments
import Testing

/// Invalid forms and policies, and evaluations that cannot be read.
@Suite(.applications) struct QualityRouteTests {
    private let centre: Centre
    private let admin: Caller

    init() async throws {
        centre = try Centre()
        admin = try await centre.user("Quinn Adler", role: "qualityAdmin")
    }

    private func question(_ id: String, _ fields: JSONValue = [:]) -> JSONValue {
        fields.with(["id": .text(id), "text": .text("\(id)?")])
    }

    private func group(_ name: String, _ questions: JSONValue...) -> JSONValue {
        ["name": .text(name), "questions": .list(questions)]
    }

    private func document(_ fields: JSONValue) -> JSONValue { centre.inDivision.with(["name": "Example"]).with(fields) }

    private func problems(_ kind: String, _ fields: JSONValue) async throws -> [String] {
        try await admin.send(.put, "/\(kind)/\(centre.id("Bad"))", document(fields)).pointers()
    }

    private func publishForm() async throws -> String {
        let path = "/evaluation-forms/\(centre.id("Service"))"
        try await admin.put(path, document(["groups": [group("Basics", question("greeted"), question("solved"))]]))
        try await admin.post("\(path)/publish")
        return centre.id("Service")
    }

    @Test func `an invalid form is refused with its place`() async throws {
        let cases: [String: JSONValue] = [
            "id": question("a"),
            "options": question("b", ["type": "choice", "options": [["text": "Only", "value": 1]]]),
            "visibleIf/question": question("b", ["visibleIf": ["question": "b", "options": [0]]]),
            "visibleIf/options": question("b", ["visibleIf": ["question": "a", "options": [2]]]),
            "assistance/topic": question("b", ["assistance": ["topic": .text(centre.id("Missing"))]]),
        ]
        for (place, second) in cases {
            let found = try await problems("evaluation-forms", ["groups": [group("A", question("a"), second)]])
            #expect(found == ["/groups/0/questions/1/\(place)"])
        }
        let heavy = ["a", "b"].map { group($0, question($0)).with(["weight": 60]) }
        let found = try await problems("evaluation-forms", ["groups": .list(heavy + [group("c", question("c"))])])
        #expect(found == ["/groups"])
    }

    @Test func `an invalid policy is refused with its place`() async throws {
        let form = JSONValue.text(try await publishForm())
        let eve = JSONValue.text(try await centre.createUser("Eve Marsh", role: "qualityEvaluator"))
        let stranger = JSONValue.text(try await Centre().createUser("Eve", role: "qualityEvaluator"))
        _ = try await centre.agent("Ann Lee")
        let missing = JSONValue.text(centre.id("Missing"))
        let rating = question("rating", ["type": "satisfaction", "required": true])
        try await admin.put("/survey-forms/\(centre.id("Feedback"))", document(["questions": [rating]]))
        let cases: [(String, JSONValue)] = [
            ("/delete", ["export": false]),
            ("/delete", ["delete": true]),
            ("/retain/archiveAfterDays", ["retain": ["days": 5, "archiveAfterDays": 5]]),
            ("/timeZone", ["timeZone": "Mars/Olympus"]),
            ("/criteria/queues/0", ["criteria": ["queues": [missing]]]),
            ("/criteria/maximumSeconds", ["criteria": ["minimumSeconds": 9, "maximumSeconds": 8]]),
            ("/evaluation/form", ["evaluation": ["form": missing, "evaluators": [eve]]]),
            ("/evaluation/evaluators/1", ["evaluation": ["form": form, "evaluators": [eve, stranger]]]),
            ("/evaluation/evaluators/0", ["evaluation": ["form": form, "evaluators": [.text(centre.id("Ann Lee"))]]]),
            ("/calibration/evaluators", ["calibration": ["form": form, "evaluators": [eve]]]),
            ("/survey/account", ["survey": ["form": .text(centre.id("Feedback")), "account": "mailboxes/missing"]]),
        ]
        let valid: JSONValue = ["export": true, "confirmsDeletion": true]
        for (pointer, fields) in cases {
            #expect(try await problems("quality-policies", valid.with(fields)) == [pointer])
        }
    }

    @Test func `an unknown state hides only its evaluation`() async throws {
        let form = try await publishForm()
        let now = centre.services.now
        let ids: [Int] = try await centre.services.database.query(
            """
            WITH interaction AS (
                INSERT INTO quality_interactions (conversation, began, updated, ended, is_new, analysed, division)
                VALUES (\(centre.id("chat")), \(now), \(now), \(now), false, 1, \(centre.division))
                RETURNING id, conversation, division)
            INSERT INTO evaluations (interaction, calibration, conversation, division, queue, media, agent, agent_name,
                evaluator, evaluator_name, form, version, state, began, updated)
            SELECT id, '', conversation, division, '', 'chat', 'ann', 'Ann', 'eve' || number, 'Eve', \(form), 1, state,
                \(now), \(now)
            FROM interaction, unnest(ARRAY['assigned', 'appealed', 'inProgress']) WITH ORDINALITY AS given (state, number)
            ORDER BY number RETURNING id
            """
        ).map { try $0.get("id") }

        #expect(try await admin.get("/evaluations?form=\(form)").each("state") == ["inProgress", "assigned"])
        let page = try await admin.get("/evaluations?form=\(form)&limit=2")
        #expect(page.each("state") == ["inProgress"])
        let cursor = try #require(page.string(at: "nextCursor"))
        #expect(try await admin.get("/evaluations?form=\(form)&cursor=\(cursor)").each("state") == ["assigned"])
        #expect(try await admin.send(.get, "/evaluations/\(ids[0])").status == 200)
        try await admin.send(.get, "/evaluations/\(ids[1])").refused(500)
    }
}
