import AppCore
import JSONDocuments
import Reporting

/// The filters, order and columns of the task list.
struct TaskView: SavedDocument {
    static let kind = "task-views"
    static let singular = "task view"
    static let rights = SavedRights(use: .useTaskViews, readShared: .useTaskViews, share: .shareTaskViews)
    static let rules = [
        "name": FieldRule(.text(1...100)), "sharedWith": FieldRule.sharedWith,
        "query": FieldRule(.text(0...4_000), note: "The query string of the page /tasks, without the question mark."),
    ]

    let name: String
    let sharedWith: [String]
    let query: String

    var queries: [(pointer: String, query: ReportQuery)] { [] }
}

extension Permission {
    static let useTaskViews = Permission("taskViews.use", roles: [.admin, .supervisor, .agent])
    static let shareTaskViews = Permission("taskViews.share", roles: [.admin, .supervisor])
}
