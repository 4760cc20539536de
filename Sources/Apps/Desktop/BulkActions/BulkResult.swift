import AppCore
import JSONDocuments

/// What became of one conversation of a ``BulkRequest``.
struct BulkResult: APIModel {
    enum Outcome: String, Choice {
        case changed, unchanged, failed
    }

    static let rules = [
        "outcome": FieldRule(note: "unchanged means that the conversation already was as requested."),
        "status": FieldRule(note: "The HTTP status of a failure. After 503 or 504, repeat the request."),
        "detail": FieldRule(note: "The cause of a failure."),
    ]

    let conversation: String
    let outcome: Outcome
    let status: Int?
    let detail: String?
}

extension BulkResult {
    init(_ conversation: String, _ outcome: Outcome) {
        self.init(conversation: conversation, outcome: outcome, status: nil, detail: nil)
    }

    init(_ conversation: String, failure: Problem) {
        // The detail of refused fields only points to their list, which a result does not have.
        let causes = failure.fields.map(\.detail).joined(separator: "; ")
        let detail = causes.isEmpty ? failure.detail : "Refused: \(causes). Nothing changed."
        self.init(conversation: conversation, outcome: .failed, status: failure.status, detail: detail)
    }
}
