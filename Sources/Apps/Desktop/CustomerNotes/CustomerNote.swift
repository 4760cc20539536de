import AppCore
import Foundation

/// A note about a customer.
struct CustomerNote: APIModel {
    static let rules = [
        "author": FieldRule(note: "Absent if the user was deleted.")
    ]

    let id: String
    let author: String?
    let authorName: String
    let text: String
    let time: Date
}
