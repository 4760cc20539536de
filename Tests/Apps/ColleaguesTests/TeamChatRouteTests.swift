import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// The history of a chat between Ann and Ben, and bad input.
@Suite(.applications) struct TeamChatRouteTests {
    private let centre: Centre
    private let ann: Caller
    private let ben: Caller
    private let messages: String

    init() async throws {
        centre = try Centre()
        ann = try await centre.user("Ann", role: "businessUser")
        ben = try await centre.user("Ben", role: "businessUser")
        let chat = try await ann.post("/team-chats", ["members": [.text(centre.id("Ben"))]])
        messages = "/team-chats/\(try #require(chat.string(at: "id")))/messages"
    }

    private func message(_ text: String, clientID: String) -> JSONValue {
        ["clientId": .text(clientID), "text": .text(text)]
    }

    /// Returns what Ben reads, oldest first.
    private func texts(_ query: String) async throws -> [String?] {
        try await ben.get("\(messages)?\(query)").items(at: "items").reversed().filter { $0["kind"] == "text" }
            .map { $0.string(at: "text") }
    }

    @Test func `history is paged and searched, and only authors change it`() async throws {
        for (index, text) in ["100% sure", "100 parcels", "Sure"].enumerated() {
            try await ann.post(messages, message(text, clientID: "m\(index)"))
        }
        let cursor = try #require(try await ben.get("\(messages)?limit=2").string(at: "nextCursor"))
        #expect(try await texts("cursor=\(cursor)") == ["100% sure"])
        #expect(try await texts("q=0%25") == ["100% sure"])
        #expect(try await texts("q=SURE") == ["100% sure", "Sure"])
        try await ben.send(.put, "\(messages)/1", ["text": "No"]).refused(404)
        try await ben.send(.delete, "\(messages)/1").refused(404)

        try await ann.put("\(messages)/1", ["text": "Fairly sure"])
        try await ann.delete("\(messages)/2")
        let newestFirst = try await ben.get(messages).items(at: "items")
        try #require(newestFirst.count == 3)
        #expect(newestFirst[2]["text"] == "Fairly sure" && newestFirst[2]["editedAt"] != nil)
        #expect(newestFirst[1]["kind"] == "deleted" && newestFirst[1]["text"] == "")
        try await ann.send(.put, "\(messages)/2", ["text": "Back"]).refused(404)
    }

    @Test func `bad input and floods are refused`() async throws {
        let cleo = try await centre.createUser("Cleo", role: "businessUser")
        let cases: [(String, JSONValue, String)] = [
            ("/team-chats", ["members": [.text(centre.id("Ann"))]], "/members"),
            ("/team-chats", ["members": [.text(centre.id("Ben")), .text(cleo)]], "/name"),
            ("/team-chats", ["members": .list((0..<100).map { .text("u\($0)") }), "name": "All"], "/members"),
            (messages, message(" \n", clientID: "a"), "/text"),
            (messages, message(String(repeating: "a", count: 10_001), clientID: "a"), "/text"),
        ]
        for (path, body, pointer) in cases { #expect(try await ann.send(.post, path, body).pointers() == [pointer]) }
        try await ann.post(messages, message(String(repeating: "a", count: 10_000), clientID: "long"))
        let count = try await Reply.countUntilLimited(status: 201, atMost: 1_000) {
            try await ann.send(.post, messages, message("b", clientID: "b"))
        }
        #expect(count > 100)
        #expect(try await texts("").count == 2)
    }
}
