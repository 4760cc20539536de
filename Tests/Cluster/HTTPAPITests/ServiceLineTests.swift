import Foundation
import HTTPAPI
import JSONDocuments
import Testing

/// Hours and service lines (routing-semantics 11), from a caller's view.
@Suite struct ServiceLineTests {
    private static let weekdays: JSONValue = [
        "start": "2026-01-05T08:00", "end": "2026-01-05T18:00", "recurrence": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR",
    ]

    private static func line(emergency: Bool = false) -> JSONValue {
        [
            "name": "Help", "addresses": ["+4930000"], "schedule": "office", "queue": "service",
            "specialDays": [
                [
                    "name": "New Year", "start": "2026-01-01T00:00", "end": "2026-01-02T00:00",
                    "recurrence": "FREQ=YEARLY", "action": ["kind": "transfer", "queue": "second"],
                ]
            ],
            "emergency": ["active": .flag(emergency), "action": ["kind": "message", "text": "Leave the house"]],
            "closedAction": ["kind": "transfer", "number": "+4931111"], "skills": [["skill": "billing"]],
            "language": "german", "priority": 7,
        ]
    }

    private static func evaluate(_ centre: SampleCentre, _ time: String) async throws -> JSONValue {
        let answer = try await centre.admin.send(
            "POST", "/api/v1/service-lines/help/evaluate", json: ["at": .text(time)])
        #expect(answer.status == 200, "\(answer)")
        return try answer.body
    }

    @Test(.timeLimit(.minutes(5)))
    func `an emergency comes before a special day, and that before the hours, in the line's time zone`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre.ofTwo(server)
            try await centre.put(
                "/schedules/office",
                ["name": "Office", "timeZone": "Europe/Zurich", "openings": [Self.weekdays]])
            try await centre.put("/service-lines/help", Self.line())

            let open = try await Self.evaluate(centre, "2026-07-01T07:00:00Z")
            #expect(open["state"]?.text == "open" && open["queue"]?.text == "service")
            #expect(open["until"]?.text == "2026-07-01T16:00:00.000Z")
            let closed = try await Self.evaluate(centre, "2026-07-03T17:00:00Z")
            #expect(closed["state"]?.text == "closed" && closed["action"]?["number"]?.text == "+4931111")
            #expect(closed["until"]?.text == "2026-07-06T06:00:00.000Z")
            let holiday = try await Self.evaluate(centre, "2027-01-01T10:00:00Z")
            #expect(holiday["state"]?.text == "specialDay" && holiday["specialDay"]?.text == "New Year")
            #expect(holiday["action"]?["queue"]?.text == "second")
            #expect(holiday["until"]?.text == "2027-01-01T23:00:00.000Z")

            try await centre.put("/service-lines/help", Self.line(emergency: true), status: 200)
            let emergency = try await Self.evaluate(centre, "2027-01-01T10:00:00Z")
            #expect(emergency["state"]?.text == "emergency" && emergency["until"] == nil)
            let refused = try await server.client("integration").send(
                "POST", "/api/v1/conversations", json: ["mediaType": "chat", "serviceLine": "help"])
            #expect(refused.status == 409 && "\(refused)".contains("Leave the house"), "\(refused)")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `who still waits when the line closes goes where the queue says`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            let queue: [JSONValue.Member] = [
                .init("name", "Service"), .init("division", "north"), .init("mediaTypes", ["chat"]),
                .init("overflow", ["action": "end"]), .init("whenClosing", "flowOut"),
            ]
            try await centre.put("/queues/service", .object(queue), status: 200)
            let opening = Date.now.addingTimeInterval(-3_600).ISO8601Format().prefix(19)
            let closing = Date.now.addingTimeInterval(4).ISO8601Format().prefix(19)
            try await centre.put(
                "/schedules/today",
                [
                    "name": "Today", "timeZone": "UTC",
                    "openings": [["start": .text(String(opening)), "end": .text(String(closing))]],
                ])
            try await centre.put("/service-lines/help", ["name": "Help", "queue": "service", "schedule": "today"])
            let id = try await centre.create(["mediaType": "chat", "serviceLine": "help"])
            let other = try await centre.create()
            let left = try await SampleCentre.wait("it leaves", centre.admin, SampleCentre.address(id)) {
                $0["state"]?.text == "ended"
            }
            #expect(left["endReason"]?.text == "flowOut")
            #expect(try await centre.admin.send("GET", SampleCentre.address(other)).text("state") == "waiting")
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `who comes in at a line asks for what the line asks`() async throws {
        try await TestServer.run { server in
            let centre = try await SampleCentre(server)
            try await centre.put(
                "/service-lines/help",
                [
                    "name": "Help", "addresses": ["+4930000"], "queue": "service", "skills": [["skill": "billing"]],
                    "language": "german", "priority": 7,
                ])
            let id = try await centre.create(["mediaType": "chat", "serviceLine": "help"])
            let found = try await centre.admin.send("GET", SampleCentre.address(id))
            #expect(try found.body["queue"]?.text == "service" && found.body["priority"]?.integer == 7)
            #expect(try found.body["skills"]?.list?.compactMap { $0["skill"]?.text } == ["billing", "german"])

            // One address belongs to one line, and nothing that a line needs goes away.
            let second = try await centre.admin.send(
                "PUT", "/api/v1/service-lines/more",
                json: ["name": "More", "addresses": ["+4930000"], "queue": "service"])
            #expect(second.status == 422 && "\(second)".contains("/addresses/0"), "\(second)")
            for path in ["/api/v1/queues/service", "/api/v1/skills/german"] {
                let refused = try await centre.admin.send("DELETE", path)
                #expect(refused.status == 409, "\(refused)")
            }
        }
    }
}
