import Cluster
import ContactCentre
internal import JSONDocuments
import NodeLog
import Primitives
import Routing

/// The trail through which an instance of the applications without PostgreSQL learns of withdrawn rights.
///
/// Its entries are ordinary audit entries, so it works at every version floor.
enum RightsChangeRoutes {
    private static let path = "\(Route.base)/cluster/rights-changes"
    private static let pageSize = 100
    private static let content = Schema.text(1...32_768)
    private static let entry = Schema.object("RightsChange", [.required("time", .time), .required("sealed", content)])

    static let routes = [
        Route(
            method: "POST", template: path, summary: "Record a change of rights; only for tandem-apps",
            roles: [.integration],
            body: .json(.object("NewRightsChange", [.required("sealed", content, "Encrypted by the applications.")])),
            answers: [.init(status: 204, note: "It is stored. A repeated request stores it again.", schema: nil)],
            handler: record),
        Route(
            method: "GET", template: path, summary: "List the changes of rights; only for tandem-apps",
            roles: [.integration],
            query: ArchiveList.page + [.init(name: "from", schema: .time, note: "At this time or later.")],
            answers: [.init(status: 200, note: "A page of at most \(pageSize), newest first.", schema: .page(entry))],
            handler: { try await list(AuditState.rightsChanges, pageSize: pageSize, $0, $1) }),
    ]

    private static func record(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try requireApplications(request)
        let entry = AuditEntry(
            request.body["sealed"]?.text ?? "", by: request.principal.subject, on: services.node.id, at: services.now)
        try await services.system.rightsChanges.recordAccess(entry)
        return .noContent
    }

    /// Returns a page of a trail whose entries the applications have encrypted.
    static func list(
        _ trail: EntityID, pageSize: Int, _ request: APIRequest, _ services: APIServices
    ) async throws -> APIAnswer {
        try requireApplications(request)
        let (began, limit, from) = (services.now, min(Paging(request).limit, pageSize), try request.time("from"))
        // A follower that is cut off would hide the newest changes.
        let page = try await services.node.archivedByLeader(
            limit, of: trail, before: request.archiveCursor().place)
        var items: [JSONValue] = []
        for archived in page {
            let entry = try AuditEntry(decoding: archived.content)
            if let from, entry.time < from { return .page(items, nil, asOf: began) }
            items.append(["time": .time(entry.time), "sealed": .text(entry.what)])
        }
        let next = page.last.map { ArchiveList.Cursor(place: $0.place, key: trail.key) }
        return .page(items, page.isLastPage(askedFor: limit) ? nil : next, asOf: began)
    }

    static func requireApplications(_ request: APIRequest) throws {
        guard request.principal.isApplications else { throw Problem.forbidden("Only tandem-apps can use this route") }
    }
}
