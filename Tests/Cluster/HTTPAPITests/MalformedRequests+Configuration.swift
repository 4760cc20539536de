extension MalformedRequestTests {
    static let configuration: [Case] = [
        Case(name: "list instead of object", method: "PUT", path: skill, body: text("[]"), status: 422, pointers: [""]),
        Case(
            name: "missing name", method: "PUT", path: skill, body: text("{}"), status: 422, type: "invalid-fields",
            pointers: ["/name"]),
        Case(
            name: "null for a needed field", method: "PUT", path: skill, body: text("{\"name\":null}"), status: 422,
            pointers: ["/name"]),
        Case(
            name: "several errors at once", method: "PUT", path: skill,
            body: text("{\"name\":7,\"kind\":\"colour\",\"extra\":1}"), status: 422,
            pointers: ["/name", "/kind", "/extra"], detail: "unknown field"),
        Case(
            name: "pointer with escapes", method: "PUT", path: skill, body: text("{\"name\":\"N\",\"a/b~c\":1}"),
            status: 422, pointers: ["/a~1b~0c"]),
        Case(
            name: "bad id in the path", method: "PUT", path: "/api/v1/skills/n%C3%BC", body: text("{\"name\":\"N\"}"),
            status: 422),
        Case(
            name: "other id in the body", method: "PUT", path: skill, body: text("{\"id\":\"old\",\"name\":\"N\"}"),
            status: 422, pointers: ["/id"]),
        Case(
            name: "bullseye", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"routing\":{\"then\":\"bullseye\"}}"), status: 422,
            pointers: ["/routing/rings"], detail: "goes with bullseye, and only there"),
        Case(
            name: "rules that do not go together", method: "PUT", path: queue,
            body: text(
                """
                {"name":"Q","routing":{"stages":{"preferred":{"rules":[{"waitSeconds":5}]},
                "direct":{"waitSeconds":1}},"cascade":[{"afterSeconds":5},{"afterSeconds":5}]}}
                """), status: 422, pointers: ["/routing/stages/preferred/rules/0", "/routing/cascade"]),
        Case(
            name: "backup queue that is not there", method: "PUT", path: queue,
            body: text(#"{"name":"Q","routing":{"stages":{"direct":{"backupQueue":"nowhere"}}}}"#), status: 422,
            pointers: ["/routing/stages/direct/backupQueue"]),
        Case(
            name: "conditional groups without rules", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"routing\":{\"then\":\"conditionalGroups\"}}"), status: 422,
            pointers: ["/routing/conditionalGroups"]),
        Case(
            name: "overflow into callbacks that it does not have", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"overflow\":{\"action\":\"callback\"}}"), status: 422,
            pointers: ["/overflow/action"], detail: "needs callback.enabled"),
        Case(
            name: "hours that nobody has set", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"callback\":{\"enabled\":true,\"hours\":\"none\"}}"), status: 422,
            pointers: ["/callback/hours"]),
        Case(
            name: "unknown rules", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"ordering\":\"random\",\"evaluation\":\"best\",\"idleClock\":\"none\"}"),
            status: 422, pointers: ["/ordering", "/evaluation", "/idleClock"]),
        Case(
            name: "window that nothing looks through", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"candidateWindow\":100}"), status: 422, pointers: ["/candidateWindow"]),
        Case(
            name: "base priority out of range", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"basePriority\":{\"voice\":25000001,\"fax\":1}}"), status: 422,
            pointers: ["/basePriority/voice", "/basePriority/fax"]),
        Case(
            name: "decline rules of another kind", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"autoAnswer\":1,\"declineAction\":\"away\",\"declineReturn\":0}"), status: 422,
            pointers: ["/autoAnswer", "/declineAction", "/declineReturn"]),
        Case(
            name: "a medium of yesterday", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"mediaTypes\":[\"voice\",\"telex\"]}"), status: 422,
            pointers: ["/mediaTypes/1"]),
        Case(
            name: "no media", method: "PUT", path: queue, body: text("{\"name\":\"Q\",\"mediaTypes\":[]}"), status: 422,
            pointers: ["/mediaTypes"]),
        Case(
            name: "medium twice", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"mediaTypes\":[\"voice\",\"voice\"]}"), status: 422,
            pointers: ["/mediaTypes/1"]),
        Case(
            name: "alert too long", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"alertSeconds\":{\"voice\":901}}"), status: 422,
            pointers: ["/alertSeconds/voice"]),
        Case(
            name: "alert of a fraction", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"alertSeconds\":{\"voice\":1.5}}"), status: 422,
            pointers: ["/alertSeconds/voice"]),
        Case(
            name: "alert of an unknown medium", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"alertSeconds\":{\"fax\":10}}"), status: 422, pointers: ["/alertSeconds/fax"]),
        Case(
            name: "code that is none of the codes", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"wrapUpCodes\":[\"a\"],\"defaultWrapUpCode\":\"b\"}"), status: 422,
            pointers: ["/defaultWrapUpCode"]),
        Case(
            name: "timed work without time", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"wrapUpCodes\":[\"a\"],\"afterContactWork\":{\"kind\":\"mandatoryTimed\"}}"),
            status: 422, pointers: ["/afterContactWork/seconds"]),
        Case(
            name: "fixed time that is none", method: "PUT", path: queue,
            body: text(#"{"name":"Q","wrapUpCodes":["a"],"afterContactWork":{"kind":"mandatory","fixed":true}}"#),
            status: 422, pointers: ["/afterContactWork/fixed"]),
        Case(
            name: "requested work without codes", method: "PUT", path: queue,
            body: text(#"{"name":"Q","afterContactWork":"agentRequested"}"#), status: 422, pointers: ["/wrapUpCodes"]),
        Case(
            name: "closing without a way out", method: "PUT", path: queue,
            body: text(#"{"name":"Q","whenClosing":"flowOut"}"#), status: 422, pointers: ["/whenClosing"]),
        Case(
            name: "mandatory work without codes", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"afterContactWork\":\"mandatory\"}"), status: 422, pointers: ["/wrapUpCodes"]),
        Case(
            name: "service level over 100", method: "PUT", path: queue,
            body: text("{\"name\":\"Q\",\"serviceLevel\":{\"chat\":{\"percent\":101,\"seconds\":0}}}"), status: 422,
            pointers: ["/serviceLevel/chat/percent", "/serviceLevel/chat/seconds"]),
        Case(
            name: "draining", method: "DELETE", path: "/api/v1/queues/service?drainTo=other", status: 422,
            pointers: ["/drainTo"]),
        Case(
            name: "draining into itself", method: "DELETE", path: "/api/v1/queues/service?drainTo=service", status: 422,
            pointers: ["/drainTo"]),
        Case(name: "queue with work", method: "DELETE", path: "/api/v1/queues/service", status: 409, type: "conflict"),
        Case(name: "skill in use", method: "DELETE", path: "/api/v1/skills/billing", status: 409),
        Case(
            name: "proficiency over 5", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"skills\":[{\"skill\":\"billing\",\"proficiency\":5.1}]}"), status: 422,
            pointers: ["/skills/0/proficiency"]),
        Case(
            name: "proficiency between steps", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"skills\":[{\"skill\":\"billing\",\"proficiency\":2.55}]}"), status: 422,
            pointers: ["/skills/0/proficiency"]),
        Case(
            name: "skill twice", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"skills\":[{\"skill\":\"billing\"},{\"skill\":\"billing\"}]}"), status: 422,
            pointers: ["/skills/1/skill"]),
        Case(
            name: "too much at once", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"utilization\":{\"media\":{\"chat\":{\"maximum\":26}}}}"), status: 422,
            pointers: ["/utilization/media/chat/maximum"]),
        Case(
            name: "interruption by fax", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"utilization\":{\"media\":{\"email\":{\"mayBeInterruptedBy\":[\"fax\"]}}}}"),
            status: 422, pointers: ["/utilization/media/email/mayBeInterruptedBy/0"]),
        Case(
            name: "weights without end", method: "PUT", path: "/api/v1/utilization",
            body: text("{\"mode\":\"weighted\",\"capacity\":0,\"labels\":{\"vip\":{\"weight\":-1}}}"), status: 422,
            pointers: ["/capacity", "/labels/vip/weight"]),
        Case(
            name: "groups", method: "PUT", path: agent,
            body: text("{\"name\":\"A\",\"groups\":[\"g\"],\"reconnectSeconds\":5}"), status: 422,
            pointers: ["/groups/0"]),
        Case(
            name: "member in no ring, with half an order", method: "PUT", path: "/api/v1/queues/service/members/ana",
            body: text("{\"ring\":0,\"queueOrder\":0.5}"), status: 422, pointers: ["/ring", "/queueOrder"]),
        Case(
            name: "member twice", method: "PUT", path: "/api/v1/queues/service/members",
            body: text("{\"items\":[{\"agent\":\"ana\"},{\"agent\":\"ana\"}]}"), status: 422,
            pointers: ["/items/1/agent"]),
        Case(
            name: "members of nothing", method: "PUT", path: "/api/v1/queues/nothing/members",
            body: text("{\"items\":[]}"), status: 404),
    ]
}
