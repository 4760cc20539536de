import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// The trail of the applications' revoked rights and opt-outs, from which they mend a database that went back in time.
enum RevocationRoutes {
    private static let path = "\(Route.base)/cluster/revocations"
    private static let pageSize = 20
    private static let contentBytes = 600_000
    private static let content = Schema.text(1...contentBytes)
    private static let entry = Schema.object(
        "SealedRevocations", [.required("time", .time), .required("sealed", content)])

    static let routes = [
        Route(
            method: "POST", template: path, summary: "Record revoked rights and opt-outs; only for tandem-apps",
            roles: [.integration],
            body: .json(.object("NewRevocations", [.required("sealed", content, "Encrypted by the applications.")])),
            bodyLimit: contentBytes + 100,
            answers: [.init(status: 204, note: "They are stored, also beside each machine's backups.", schema: nil)],
            handler: record),
        Route(
            method: "GET", template: path, summary: "List revoked rights and opt-outs; only for tandem-apps",
            roles: [.integration],
            query: ArchiveList.page + [.init(name: "from", schema: .time, note: "At this time or later.")],
            answers: [.init(status: 200, note: "A page of at most \(pageSize), newest first.", schema: .page(entry))],
            handler: { try await RightsChangeRoutes.list(AuditState.revocations, pageSize: pageSize, $0, $1) }),
    ]

    private static func record(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try RightsChangeRoutes.requireApplications(request)
        let sealed = request.body["sealed"]?.text ?? ""
        try await services.system.revocations.recordAccess(
            AuditEntry(sealed, by: request.principal.subject, on: services.node.id, at: services.now))
        // A machine that fails gets them with its next key file.
        let note: JSONValue = ["revocations": .text(sealed)]
        if services.node.format >= .v25 { _ = await services.storeBesideBackups(note.encoded + [10]) }
        return .noContent
    }
}
