import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// The API of saved views and dashboards.
@Suite(.applications) struct SavedReportRouteTests {
    private static let query: JSONValue = ["view": "agents", "period": "lastWeek", "columns": ["handled"]]
    private static let widget: JSONValue = ["id": "a", "title": "Handled", "display": "figure", "query": query]
    private static let view: JSONValue = ["name": "Weekly", "query": query]
    private static let dashboard: JSONValue = ["name": "Weekly", "widgets": [widget]]
    private static let invalidWidgets: [(JSONValue, String)] = [
        (["query": query.with(["columns": ["luck"]])], "query/columns/0"),
        (["query": query.with(["columns": ["handled", "accepted"]])], "query/columns"),
        (["query": query.with(["timeZone": "Mars/Olympus"])], "query/timeZone"),
        (["query": ["view": "interactions", "columns": ["queue"]]], "query"),
        (["thresholds": ["direction": "below", "warning": 5, "critical": 9]], "thresholds/critical"),
    ]

    private let centre: Centre

    init() throws { centre = try Centre() }

    private func sharing(_ document: JSONValue, with division: String) -> JSONValue {
        document.with(["sharedWith": [.text(division)]])
    }

    @Test(arguments: [("saved-views", view), ("dashboards", dashboard)])
    func `only shared documents are seen, and only in their divisions`(kind: String, document: JSONValue) async throws {
        let other = try Centre()
        let owner = try await centre.user("Sue", role: "supervisor")
        let colleague = try await centre.user("Cal", role: "supervisor")
        let agent = try await centre.agent("Ann")
        let id = centre.id("weekly")
        let path = "/\(kind)/\(id)"
        let shared = sharing(document, with: centre.division)
        func expectHidden(from caller: Caller) async throws {
            #expect(try await !caller.get("/\(kind)").each("id").contains(id))
            try await caller.send(.get, path).refused(404)
            try await caller.send(.put, path, document).refused(404)
            try await caller.send(.delete, path).refused(404)
        }

        #expect(try await owner.send(.put, path, document).status == 201)
        try await expectHidden(from: colleague)
        try await expectHidden(from: centre.admin)
        for division in ["*", other.division] {
            try await owner.send(.put, path, sharing(document, with: division)).refused(403)
        }
        try await agent.send(.put, "\(path)-2", shared).refused(403)

        try await owner.put(path, shared)
        let seen: JSONValue = ["id": .text(id), "ownerName": "Sue", "canEdit": false, "version": 2, "document": shared]
        #expect(try await colleague.get(path).sorted == seen.sorted)
        try await colleague.send(.put, path, shared).refused(403)
        try await colleague.send(.delete, path).refused(403)
        try await expectHidden(from: agent)
        try await expectHidden(from: other.user("Oz", role: "supervisor"))

        #expect(try await centre.admin.put(path, shared.with(["name": "Monday"]))["ownerName"] == "Sue")
        try await owner.send(.put, path, shared, headers: [.ifMatch: #""2""#]).refused(412)
        try await owner.delete(path)
        try await owner.send(.get, path).refused(404)
        let changes = try await centre.admin.get("/configuration-changes?kind=\(kind)&id=\(id)")
        #expect(changes.each("after", "name") == [nil, "Monday", "Weekly"])
    }

    @Test func `a deleted user leaves only shared documents`() async throws {
        let sue = try await centre.user("Sue", role: "supervisor")
        let personal = "/saved-views/\(centre.id("private"))"
        let shared = "/saved-views/\(centre.id("shared"))"
        try await sue.put(personal, Self.view)
        try await sue.put(shared, sharing(Self.view, with: centre.division))
        try await centre.admin.delete("/users/\(centre.id("Sue"))")

        let namesake = try await centre.user("Sue", role: "supervisor")
        #expect(try await namesake.send(.put, personal, Self.view).status == 201)
        #expect(try await namesake.get(shared)["canEdit"] == false)
        try await centre.admin.put(shared, Self.view)
        #expect(try await centre.admin.get(shared)["ownerName"] != "Sue")
        try await centre.admin.delete(shared)
    }

    @Test(arguments: invalidWidgets)
    func `an invalid widget is refused at its field`(change: JSONValue, pointer: String) async throws {
        let dashboard: JSONValue = ["name": "Invalid", "widgets": [Self.widget.with(change)]]
        #expect(
            try await centre.admin.send(.put, "/dashboards/invalid", dashboard).pointers() == ["/widgets/0/\(pointer)"])
    }

    @Test func `a user has at most a hundred documents of a kind`() async throws {
        let owner = try await centre.user("Sue", role: "supervisor")
        let empty: JSONValue = ["name": "Empty", "widgets": []]
        let path = "/dashboards/\(centre.division)"
        for number in 0..<100 { try await owner.put("\(path)-\(number)", empty) }
        #expect(try await owner.send(.put, path, empty).refused(409).contains("at most 100"))
        #expect(try await owner.put("\(path)-0", empty).int(at: "version") == 2)
    }
}
