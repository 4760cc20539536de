import AppCore
import Database
import JSONDocuments

/// A place from which users call the emergency services.
package struct EmergencyLocation: ConfigurationKind {
    package static let info = KindInfo(
        path: "emergency-locations", title: "Emergency locations", singular: "emergency location",
        description: "The caller ID, address, trunks and staff for calls to emergency numbers from one place.",
        read: .readTelephony, write: .manageTelephony, isShared: false)
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "address": FieldRule(.text(1...300), note: "Shown in the alert. The carrier needs it too, for the caller ID."),
        "numbers": FieldRule(
            .text(2...16), title: "Emergency numbers", note: "As they are dialled, such as 112 or 911.", count: 1...20,
            unique: ""),
        "callerId": FieldRule(
            .text(1...16), title: "Caller ID", note: "The number that the carrier has registered for this address."),
        "trunks": FieldRule(.identifier, note: "Tried in order.", count: 1...10, unique: "", references: "trunks"),
        "users": FieldRule(
            .identifier, title: "Users here", standard: [], count: 0...5_000, unique: "", references: "users"),
        "divisions": FieldRule(
            .identifier, title: "Divisions here",
            note: "For users whom no location lists. A location without users and divisions is for everyone else.",
            standard: [], count: 0...100, unique: ""),
        "alertedUsers": FieldRule(
            .identifier, title: "Users to alert", count: 1...20, unique: "", references: "users"),
    ]

    package let name: String
    package let address: String
    let numbers: [String]
    let callerId: String
    let trunks: [String]
    let users: [String]
    let divisions: [String]
    package let alertedUsers: [String]

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: nil)
        for (index, number) in numbers.enumerated() {
            checks.expect(number.fits(pattern: "\\+?[0-9]+"), "/numbers/\(index)", "must be digits, such as 112")
        }
        checks.expectNumber(callerId, at: "/callerId")
        for (index, id) in trunks.enumerated() { try await checks.expectDocument("trunks", id, at: "/trunks/\(index)") }
        for (index, id) in alertedUsers.enumerated() {
            checks.expect(
                try await services.sessions.currentPrincipal(id) != nil, "/alertedUsers/\(index)",
                "names no enabled user")
        }
        return checks.problems
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await requireUnique(id, at: "", limit: 2_000, services, in: transaction) { _ in nil }
    }
}
