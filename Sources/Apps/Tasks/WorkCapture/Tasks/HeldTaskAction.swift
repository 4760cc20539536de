import AppCore
import JSONDocuments

/// A request to resolve the held tasks of a capture point.
struct HeldTaskAction: APIModel {
    enum Action: String, Choice {
        case retry, release, discard
    }

    static let rules = ["tasks": FieldRule(.identifier, note: "By default all held tasks.", count: 1...500)]
    let action: Action
    let tasks: [String]?
}

struct HeldTaskCount: APIModel {
    let count: Int
    /// Whether the request stopped at its limit, and should be repeated.
    let hasMore: Bool
}
