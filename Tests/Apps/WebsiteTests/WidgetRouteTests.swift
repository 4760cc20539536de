import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// The widget's API refuses bad input with the reason.
@Suite(.applications) struct WidgetRouteTests {
    private static let origin = "https://shop.example"

    private let centre: Centre
    private let queue: JSONValue
    /// A page of the shop, without a session.
    private let site: Caller

    init() async throws {
        centre = try Centre()
        queue = .text(try await centre.queue())
        site = try centre.caller(origin: Self.origin)
    }

    /// Creates a deployment, and returns its path in the widget's API.
    private func deployment(topics: [JSONValue] = ["help"], _ fields: JSONValue = [:]) async throws -> String {
        let document: JSONValue = [
            "allowedOrigins": [.text(Self.origin)], "askName": false, "askEmail": false,
            "topics": .list(topics.map { ["id": $0, "label": $0, "queue": queue] }),
        ]
        let id = try await centre.create("web-deployments", "Shop", document.with(centre.inDivision).with(fields))
        return "/widget/deployments/\(id)"
    }

    @Test func `a malformed message is refused and starts no conversation`() async throws {
        let token = try await site.post(deployment() + "/sessions", [:]).string(at: "token")
        let visitor = try centre.caller(token: token, origin: Self.origin)
        let message: JSONValue = ["clientId": "abcdefgh", "text": "Hello"]
        let cases: [(JSONValue, String)] = [
            (message.with(["text": " \n"]), "/text"),
            (["text": "No client id"], "/clientId"),
            (message.with(["from": "agent"]), "/from"),
            (message.with(["text": 5]), "/text"),
            (message.with(["files": ["unknown"]]), "/files/0"),
        ]
        for (body, pointer) in cases {
            #expect(try await visitor.send(.post, "/widget/messages", body).pointers() == [pointer])
        }
        func send(_ bytes: some Sequence<UInt8>, as type: String = "application/json") async throws -> Reply {
            try await visitor.send(.post, "/widget/messages", bytes: Array(bytes), headers: [.contentType: type])
        }
        try await send(#"{"text": "#.utf8).refused(400)
        try await send(#"{"clientId": "abcdefgh", "text": "?"}"#.utf8.map { $0 == UInt8(ascii: "?") ? 0xFF : $0 })
            .refused(400)
        try await send(String(repeating: "[", count: 100_000).utf8).refused(400)
        try await send("text=Hello".utf8, as: "text/plain").refused(415)
        #expect(try await visitor.get("/widget/status")["state"] == "new")
    }

    @Test func `a malformed session is refused`() async throws {
        let path = try await deployment(topics: ["sales", "returns"]) + "/sessions"
        #expect(try await site.send(.post, path, [:]).pointers() == ["/topic"])
        #expect(try await site.send(.post, path, ["topic": "other"]).pointers() == ["/topic"])
        let cases: [(String, JSONValue)] = [
            ("email", "no address"),
            ("name", .text(String(repeating: "x", count: 101))),
            ("name", "a\0b"),
            ("queue", queue),
            ("attributes", .object((0..<21).map { .init("key\($0)", "value") })),
        ]
        for (field, value) in cases {
            #expect(try await site.send(.post, path, ["topic": "sales", field: value]).pointers() == ["/\(field)"])
        }
        try await site.send(.post, "/widget/deployments/unknown/sessions", [:]).refused(404)
    }

    @Test func `a closed chat refuses politely`() async throws {
        let line: JSONValue = ["queue": queue, "emergency": ["active": true, "action": ["kind": "end"]]]
        let hours = try await centre.create("service-lines", "Hours", line.with(centre.inDivision))
        let path = try await deployment(["hoursServiceLine": .text(hours), "closedMessage": "We open at nine."])
        #expect(try await site.get(path)["open"] == false)
        #expect(try await site.send(.post, "\(path)/sessions", [:]).refused(409, "closed") == "We open at nine.")
    }
}
