import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The audit of changes to the configuration and the cluster.
extension AuditRoutes {
    /// A page ends once it has returned or read this many stored bytes.
    private static let pageBytes = 256 << 10
    private static let scanBytes = 16 << 20

    static let changeFilters: [Route.QueryParameter] = [
        .init(
            name: "changes", schema: .choice(["all", "configuration", "cluster"]),
            note: "Lists these changes instead of interventions."),
        .init(name: "kind", schema: .choice(AuditedChangeBody.kinds), note: "Changes to resources of this kind."),
        .init(name: "id", schema: .identifier, note: "Changes to resources with this id."),
        .init(name: "division", schema: .identifier, note: "Changes in this division."),
        .init(name: "q", schema: .text(1...200), note: "Changes whose entry contains all these words, in any case."),
    ]

    static func changes(_ scope: String, _ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if let other = ["customer", "conversation", "agent"].first(where: { request.query[$0] != nil }) {
            throw Problem.malformedQuery(other, "does not go with 'changes'")
        }
        try services.require(.v24, for: "the audit of changes")
        let (began, limit, from) = (services.now, Paging(request).limit, try request.time("from"))
        var sources: [EntityID] = []
        if scope != "cluster" { sources += [CentreState.id, AuditState.restoredConfigurationChanges] }
        if scope != "configuration" { sources += AuditedChangeBody.clusterSources }
        var entries = ArchiveList(sources, after: try request.archiveCursor(), count: 200, services.node)
        var (items, next): ([JSONValue], ArchiveList.Cursor?) = ([], nil)
        var (scanned, returned) = (0, 0)
        let expiry = services.auditExpiry
        for _ in 0..<scanLimit {
            guard let item = try await entries.next() else { return .page(items, nil, asOf: began) }
            let change = try AuditedChangeBody(item)
            if let from, change.time < from { return .page(items, nil, asOf: began) }
            if expiry.isOver(change.time) { return .page(items, nil, asOf: began) }
            guard items.count < limit, returned < pageBytes, scanned < scanBytes else { break }
            scanned += item.content.count
            next = item.cursor
            guard matches(change, request) else { continue }
            returned += item.content.count
            items.append(change.json)
        }
        return .page(items, next, asOf: began)
    }

    private static func matches(_ change: AuditedChangeBody, _ request: APIRequest) -> Bool {
        func allows(_ filter: String, _ values: [String]) -> Bool { request.query[filter].map(values.contains) ?? true }
        return allows("who", [change.who]) && allows("kind", [change.kind]) && allows("id", [change.id])
            && allows("division", change.divisions) && change.divisions.allSatisfy(request.principal.sees)
            && contains(request.query["q"], change)
    }

    private static func contains(_ search: String?, _ change: AuditedChangeBody) -> Bool {
        guard let search else { return true }
        let details = change.json["change"]
        let parts: [JSONValue?] = [
            .text(change.who), .text(change.kind), .text(change.id), details?["before"], details?["after"],
        ]
        let text = String(decoding: JSONValue.list(parts.compactMap(\.self)).encoded, as: UTF8.self).lowercased()
        return search.lowercased().split(whereSeparator: \.isWhitespace).allSatisfy { text.contains($0) }
    }
}
