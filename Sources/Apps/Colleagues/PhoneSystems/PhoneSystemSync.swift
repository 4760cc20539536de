import AppCore
import Foundation

/// The result of a sync of a phone system's users.
struct PhoneSystemSync: APIModel {
    struct SyncError: APIModel {
        let user: String
        let reason: String
    }

    static let rules = [
        "problem": FieldRule(note: "Why the last sync failed. The users of the one before it stay."),
        "skipped": FieldRule(note: "Users who are inactive or have no phone number."),
        "errors": FieldRule(note: "The first 200 malformed users. Each keeps its earlier entry."),
        "presenceProblem": FieldRule(note: "Why presence could not be read after the sync."),
    ]

    var syncedAt: Date?
    var problem: String?
    var users = 0
    var skipped = 0
    var malformed = 0
    var errors: [SyncError] = []
    var presenceProblem: String?
}
