import AppCore
import JSONDocuments

/// The status that a user has chosen.
struct OwnStatus: APIModel {
    enum Status: String, Choice {
        case available, busy, inMeeting, away, offline
    }

    static let rules = [
        "status": FieldRule(
            note: "An agent's presence replaces it, unless that is offline.", standard: "available"),
        "note": FieldRule(.text(1...100)),
    ]

    let status: Status
    let note: String?
}
