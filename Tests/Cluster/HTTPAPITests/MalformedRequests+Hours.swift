extension MalformedRequestTests {
    private static func schedule(_ name: String, _ opening: String, _ pointer: String, _ detail: String) -> Case {
        Case(
            name: name, method: "PUT", path: "/api/v1/schedules/new",
            body: text(#"{"name":"N","timeZone":"Europe/Zurich","openings":[\#(opening)]}"#), status: 422,
            pointers: ["/openings/0/\(pointer)"], detail: detail)
    }

    private static func line(_ name: String, _ fields: String, _ pointers: [String], detail: String? = nil) -> Case {
        Case(
            name: name, method: "PUT", path: "/api/v1/service-lines/new",
            body: text(#"{"name":"N",\#(fields)}"#), status: 422, pointers: pointers, detail: detail)
    }

    private static let day = #""start":"2026-01-05T08:00","end":"2026-01-05T18:00""#

    static let hours: [Case] = [
        Case(
            name: "zone of another planet", method: "PUT", path: "/api/v1/schedules/new",
            body: text(#"{"name":"N","timeZone":"Mars/Base","openings":[{\#(day)}]}"#), status: 422,
            pointers: ["/timeZone"], detail: "is no IANA time zone, such as Europe/Zurich"),
        schedule(
            "closes before it opens", #"{"start":"2026-01-05T18:00","end":"2026-01-05T08:00"}"#, "end",
            "must be after the start"),
        schedule(
            "a time in UTC", #"{"start":"2026-01-05T08:00Z","end":"2026-01-05T09:00"}"#, "start",
            "must be a time by the wall clock, as 2026-01-31T08:00"),
        schedule(
            "a day that is none", #"{"start":"2026-02-30T08:00","end":"2026-03-05T09:00"}"#, "start",
            "must be a time by the wall clock, as 2026-01-31T08:00"),
        schedule(
            "before all time", #"{"start":"0000-01-01T00:00","end":"2026-01-01T01:00","recurrence":"FREQ=WEEKLY"}"#,
            "start",
            "must be a time by the wall clock, as 2026-01-31T08:00"),
        schedule(
            "a rule that never comes true", #"{\#(day),"recurrence":"FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30"}"#,
            "recurrence",
            "never comes true"),
        schedule(
            "a rule of hours", #"{\#(day),"recurrence":"FREQ=HOURLY"}"#, "recurrence",
            "FREQ must be DAILY, WEEKLY, MONTHLY, YEARLY"),
        schedule(
            "daily for forty days", #"{"start":"2026-01-05T08:00","end":"2026-02-25T08:00","recurrence":"FREQ=DAILY"}"#,
            "end", "is more than 31 days later"),
        line(
            "names that are not there", #""queue":"q","schedule":"s","skills":[{"skill":"k"}],"language":"l""#,
            ["/queue", "/schedule", "/skills/0/skill", "/language"]),
        line(
            "levels the wrong way round",
            #""queue":"service","skills":[{"skill":"billing","minimumProficiency":4,"maximumProficiency":2}]"#,
            ["/skills/0/maximumProficiency"]),
        line("a transfer to nowhere", #""queue":"service","closedAction":{"kind":"transfer"}"#, ["/closedAction"]),
        line(
            "a message to a queue", #""queue":"service","closedAction":{"kind":"message","queue":"service"}"#,
            ["/closedAction/queue"]),
        line(
            "special days in no zone",
            #""queue":"service","specialDays":[{"name":"D",\#(day),"action":{"kind":"end"}}]"#, ["/specialDays"],
            detail: "need a schedule, whose time zone they follow"),
        line(
            "a key that stands for two",
            #""queue":"service","menu":{"options":[{"digit":1,"name":"A"},{"digit":1,"name":"B"}]}"#,
            ["/menu/options/1/digit"]),
        line(
            "a choice that nobody can make",
            #""queue":"service","menu":{"options":[{"digit":1,"name":"A","skills":[{"skill":"billing","minimumProficiency":4,"maximumProficiency":2}]}]}"#,
            ["/menu/options/0/skills/0/maximumProficiency"]),
        line("an unknown table", #""queue":"service","table":"t""#, ["/table"]),
        Case(
            name: "a line that is not there", method: "POST", path: "/api/v1/service-lines/none/evaluate",
            body: text("{}"), status: 404),
        Case(
            name: "a conversation at no line", method: "POST", path: "/api/v1/conversations",
            body: text(#"{"mediaType":"chat","serviceLine":"none"}"#), status: 422, pointers: ["/serviceLine"]),
        Case(
            name: "a conversation at a line and a queue", method: "POST", path: "/api/v1/conversations",
            body: text(#"{"mediaType":"chat","serviceLine":"none","queue":"service"}"#), status: 422,
            pointers: ["/serviceLine"]),
        Case(
            name: "a conversation nowhere", method: "POST", path: "/api/v1/conversations",
            body: text(#"{"mediaType":"chat"}"#), status: 422, pointers: ["/queue"]),
    ]
}
