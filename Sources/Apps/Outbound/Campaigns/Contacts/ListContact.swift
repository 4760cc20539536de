import AppCore
import Database
import Foundation

/// A contact with the result of its newest attempt.
struct ListContact: APIModel {
    static let rules = ["attempts": FieldRule(note: "By all campaigns.")]
    /// Selects the properties from `contact_rows`.
    static let columns: SQL = """
        id, cells AS "values", is_callable AS callable, attempts, last_result, last_code AS last_wrap_up_code,
        last_attempt_at
        """

    let id: Int
    let values: [String: String]
    let callable: Bool
    let attempts: Int
    let lastResult: AttemptResult?
    let lastWrapUpCode: String?
    let lastAttemptAt: Date?

    static func header(_ list: ContactList) -> [String] {
        list.columns.map { $0.heading ?? $0.name } + [
            "contact.id", "contact.callable", "contact.attempts", "contact.lastResult", "contact.lastWrapUpCode",
            "contact.lastAttemptAt",
        ]
    }

    func cells(_ list: ContactList) -> [String?] {
        let own: [String?] = [
            "\(id)", callable ? "yes" : "no", "\(attempts)", lastResult?.rawValue, lastWrapUpCode,
            lastAttemptAt?.ISO8601Format(),
        ]
        return list.columns.map { values[$0.name] } + own
    }
}
