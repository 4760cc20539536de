import AppCore

/// The inbound calls to one number that reached an authenticate step.
struct AuthenticationStatistics: APIModel {
    static let rules = [
        "identified": FieldRule(note: "Includes the verified calls."),
        "contained": FieldRule(note: "Identified calls that ended without a queue."),
        "averageAttempts": FieldRule(note: "Entries of an identifier or a code in each call."),
        "failures": FieldRule(note: "By reason: identifier, code, optOut or backend."),
    ]

    let number: String
    let calls: Int
    let identified: Int
    let verified: Int
    let byNumber: Int
    let contained: Int
    let averageAttempts: Double
    let failures: [String: Int]
}
