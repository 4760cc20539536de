import AppCore
import Database
import JSONDocuments

/// A SIP phone that registers with its id as its user name.
package struct DeskPhone: ConfigurationKind {
    package static let lastingChanges: LastingChanges = .changeAndDeletion
    package static let info = KindInfo(
        path: "desk-phones", title: "Desk phones", singular: "desk phone",
        description: "SIP phones, which register with their id and password.", read: .readTelephony,
        write: .manageTelephony, isShared: false)
    package static let encryptionFlag: EncryptionFlag? = SIPTransport.srtpFlag
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "user": FieldRule(
            .identifier, note: "The phone rings while this user's browser phone is off.", references: "users"),
        "password": FieldRule(.text(12...200), isSecret: true), "transport": FieldRule(standard: "tls"),
        "srtp": SIPTransport.srtpRule,
        "acceptsTransfers": FieldRule(
            title: "Allow the transfer key (SIP REFER)",
            note: "The outbound routes apply. Before Asterisk 22.11, a request with Refer-Sub: false crashes it.",
            standard: false),
    ]

    package let name: String
    package let user: String
    let password: String?
    package let transport: SIPTransport
    let srtp: Bool
    let acceptsTransfers: Bool?

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: nil)

        checks.expectPassword(password)
        checks.expect(!srtp || transport == .tls, "/srtp", "needs TLS, which protects its keys")
        try await checks.expectUser(user)
        return checks.problems
    }

    package static func didChange(
        _ id: String, from old: DeskPhone?, to new: DeskPhone?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        guard new.password != nil else { throw Problem.invalid("/password", "is required") }
        try await requireUnique(
            id, at: "/user", limit: 20_000, services, in: transaction, isStoredField: true, by: \.user)
        let trunks = try await ConfigurationStore<Trunk>(services).documents(in: transaction)
        guard !trunks.contains(where: { $0.document.digestEndpoint == id }) else {
            throw Problem.conflict("The id \"\(id)\" is already the user name of a trunk.")
        }
    }
}
