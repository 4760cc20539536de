/// Changes and transfers that contradict the present state or themselves.
extension MalformedRequestTests {
    /// - Parameter id: a chat that waits.
    static func changes(of id: String) -> [Case] {
        let path = "/api/v1/conversations/\(id)"
        let transfer = "\(path)/transfer"
        func change(_ name: String, _ body: String, _ pointers: [String], detail: String? = nil) -> Case {
            Case(
                name: name, method: "PATCH", path: path, body: text(body), status: 422, pointers: pointers,
                detail: detail)
        }
        func transferred(_ name: String, _ body: String, _ pointers: [String], detail: String? = nil) -> Case {
            Case(
                name: name, method: "POST", path: transfer, body: text(body), status: 422, pointers: pointers,
                detail: detail)
        }
        func item(_ name: String, _ path: String, _ body: String, _ status: Int, _ pointers: [String] = []) -> Case {
            Case(
                name: name, method: "POST", path: "/api/v1/\(path)", body: text(body), status: status,
                pointers: pointers)
        }
        return [
            item("work item without a name", "workitems", #"{"queue":"service"}"#, 422, ["/name"]),
            item("work item nowhere", "workitems", #"{"name":"N","queue":"none"}"#, 422, ["/queue"]),
            item("work item where none is taken", "workitems", #"{"name":"N","queue":"service"}"#, 422, ["/mediaType"]),
            item(
                "work item of a type", "workitems", #"{"name":"N","queue":"service","worktype":"w"}"#, 422,
                ["/worktype"]),
            item("chat as a work item", "workitems/\(id)/complete", "", 404),
            item("assigned to nobody", "conversations/\(id)/assign", "{}", 422, ["/agent"]),
            item("assigned to a stranger", "conversations/\(id)/assign", #"{"agent":"none"}"#, 422, ["/agent"]),
            item("assigned to somebody who is away", "conversations/\(id)/assign", #"{"agent":"ana"}"#, 409),
            item(
                "forced upon somebody who is offline", "conversations/\(id)/assign", #"{"agent":"ana","force":true}"#,
                409),
            item("forced by a word", "conversations/\(id)/assign", #"{"agent":"ana","force":"yes"}"#, 422, ["/force"]),
            item("chat taken as a work item", "workitems/\(id)/take", "{}", 422, ["/agent"]),
            item("taken by a stranger", "workitems/\(id)/take", #"{"agent":"none"}"#, 404),
            item(
                "a work item as second medium", "conversations/\(id)/interactions", #"{"mediaType":"workitem"}"#, 422,
                ["/mediaType"]),
            item("joined while it waits", "conversations/\(id)/participants", #"{"agent":"ana"}"#, 409),
            item("joined by a stranger", "conversations/\(id)/participants", #"{"agent":"none"}"#, 422, ["/agent"]),
            item(
                "joined as its owner", "conversations/\(id)/participants", #"{"agent":"ana","role":"owner"}"#, 422,
                ["/role"]),
            item(
                "another one listens", "conversations/\(id)/participants", #"{"agent":"ana","role":"monitor"}"#, 422,
                ["/agent"]),
            Case(
                name: "nobody leaves", method: "DELETE", path: "/api/v1/conversations/\(id)/participants/none",
                status: 404),
            Case(
                name: "figures of all queues as events", method: "GET", path: "/api/v1/events?topics=statistics:*",
                status: 400),
            Case(
                name: "figures of no queue as events", method: "GET", path: "/api/v1/events?topics=statistics:none",
                status: 404),
            Case(name: "events of the weather", method: "GET", path: "/api/v1/events?topics=weather:*", status: 400),
            Case(
                name: "batch of nothing", method: "POST", path: "/api/v1/workitems/batch", body: text(""),
                headers: [("Content-Type", "application/x-ndjson")], status: 400),
            Case(
                name: "batch in one document", method: "POST", path: "/api/v1/workitems/batch", body: text("[]"),
                status: 415),
            Case(
                name: "change of nothing", method: "PATCH", path: "/api/v1/conversations/none", body: text("{}"),
                status: 404),
            Case(
                name: "change by an agent", method: "PATCH", path: path, body: text("{}"), role: "agent", status: 403),
            change("priority beyond all", #"{"priority":25000001}"#, ["/priority"]),
            change("age in words", #"{"routingAgeOffset":"old"}"#, ["/routingAgeOffset"]),
            change("age beyond a month", #"{"routingAgeOffset":-2592001}"#, ["/routingAgeOffset"]),
            change("unknown field", #"{"colour":"red"}"#, ["/colour"]),
            change(
                "unknown queue and skill", #"{"queue":"q","skills":[{"skill":"magic"}]}"#,
                ["/queue", "/skills/0/skill"]),
            change(
                "limits crossed",
                #"{"skills":[{"skill":"billing","minimumProficiency":3,"maximumProficiency":2}]}"#,
                ["/skills/0/maximumProficiency"]),
            Case(
                name: "transfer of what waits", method: "POST", path: transfer, body: text(#"{"agent":"ana"}"#),
                status: 409, type: "conflict"),
            transferred("transfer to nobody", "{}", [""]),
            transferred("transfer to two", #"{"agent":"ana","queue":"service"}"#, [""]),
            transferred("transfer to a stranger", #"{"agent":"eve"}"#, ["/agent"]),
            Case(
                name: "consult about what waits", method: "POST", path: "\(path)/consult",
                body: text(#"{"agent":"ana"}"#),
                status: 409, type: "conflict"),
            Case(
                name: "consult of nobody", method: "POST", path: "\(path)/consult", body: text("{}"), status: 422,
                pointers: [""]),
            Case(
                name: "consult completed before it began", method: "POST", path: "\(path)/consult/complete",
                status: 409,
                type: "conflict"),
            Case(
                name: "contact failed before it began", method: "POST", path: "\(path)/connect-failed", status: 409,
                type: "conflict"),
            Case(
                name: "heartbeat of nobody", method: "PUT", path: "/api/v1/agents/nobody/heartbeat", status: 404),
            transferred(
                "transfer outside and inside", #"{"external":"+4930123456","agent":"ana"}"#, ["/agent", "/external"]),
        ]
    }
}
