import AppCore
import Channels
import JSONDocuments

/// A mail draft as it is saved.
struct NewMailDraft: APIModel {
    static let rules = [
        "text": FieldRule(.text(0...100_000), standard: ""), "options": FieldRule(standard: [:]),
        "files": FieldRule(.identifier, note: "Ids of the conversation's files.", standard: [], count: 0...10),
    ]
    let text: String
    let options: ReplyOptions
    let files: [String]

    func masked(_ services: Services) async throws -> NewMailDraft {
        try await NewMailDraft(text: services.masked(text), options: options.masked(services), files: files)
    }
}
