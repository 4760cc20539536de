import AppCore
import JSONDocuments
import Reporting

/// The filters, chart types and columns of the social listening view.
struct ListeningView: SavedDocument {
    static let kind = "listening-views"
    static let singular = "listening view"
    static let rules = [
        "name": FieldRule(.text(1...100)), "sharedWith": FieldRule.sharedWith,
        "query": FieldRule(
            .text(0...4_000), note: "The query string of the page /listening, without the question mark."),
    ]

    let name: String
    let sharedWith: [String]
    let query: String

    var queries: [(pointer: String, query: ReportQuery)] { [] }
}
