import AppCore
import Database
import Foundation
import JSONDocuments

struct ShiftTrade: APIModel {
    enum State: String, Choice, SQLParameter {
        case offered, matched, approved, refused, cancelled, expired
    }

    static let rules = [
        "returned": FieldRule(note: "The partner's shift. Absent if the partner only takes the offered one."),
        "state": FieldRule(note: "A matched trade waits for a supervisor."),
        "reasons": FieldRule(note: "Why it was not approved automatically, or was refused."),
    ]

    let id: Int
    let agent: String
    let agentName: String
    var partner: String?
    let partnerName: String?
    let managementUnit: String
    let state: State
    let offered: Shift
    var returned: Shift?
    let note: String?
    let reasons: [String]
    let decidedBy: String?
    let createdAt: Date

}
