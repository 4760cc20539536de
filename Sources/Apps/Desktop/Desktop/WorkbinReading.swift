import AppCore
import JSONDocuments
import TandemSDK

/// The workbins at one version of the configuration, with the counts and groups that were needed so far.
struct WorkbinReading {
    private typealias Filled = (workbin: Workbin, takeable: Int)

    /// These roles may use every workbin of their divisions.
    private static let overseers: [ClusterRole] = [.admin, .supervisor, .integration, .reporting]

    let version: Int
    let startedAt = ContinuousClock.now
    private let services: Services
    private var workbins: [String: Workbin] = [:]
    private var groups: [String: Set<String>] = [:]
    /// By the viewer's divisions, then by the person who owns the workbin, or nil if no single person does.
    private var counts: [[String]: [String?: [Filled]]] = [:]

    init(version: Int, _ services: Services) async throws {
        self.version = version
        self.services = services
        var cursor: String?
        repeat {
            let page = try await services.activity.cluster.configurations(.workbins, after: cursor, as: Workbin.self)
            for workbin in page.items { workbins[workbin.id] = workbin }
            cursor = page.nextCursor
        } while cursor != nil
    }

    var hasWorkbins: Bool { !workbins.isEmpty }

    mutating func discardCounts() { counts = [:] }

    /// Lists the workbins from which the user can take an item, by id.
    mutating func filledWorkbins(of user: Principal) async throws -> JSONValue {
        guard hasWorkbins else { return .list([]) }
        let byOwner = try await filled(in: user.seesAllDivisions ? ["*"] : user.divisions.sorted())
        var usable = byOwner[user.id] ?? []
        if user.clusterRoles.contains(where: Self.overseers.contains) {
            usable = Array(byOwner.values.joined())
        } else {
            for entry in byOwner[nil] ?? [] where try await isOpen(entry.workbin, to: user.id) { usable.append(entry) }
        }
        let visible = usable.filter { user.seesInCluster($0.workbin.division ?? "") }
        return .list(
            visible.sorted { $0.workbin.id < $1.workbin.id }.map { workbin, takeable -> JSONValue in
                ["id": .text(workbin.id), "name": .text(workbin.name), "takeable": .integer(Int64(takeable))]
            })
    }

    private mutating func isOpen(_ workbin: Workbin, to agent: String) async throws -> Bool {
        guard let owner = workbin.owner, owner.kind != "general" else { return true }
        guard owner.kind == "group", let id = owner.id else { return false }
        if groups[id] == nil {
            let group = try await services.activity.cluster.documentIfPresent(.configuration(.groups, id))
            groups[id] = Set(group?.strings(at: "members") ?? [])
        }
        return groups[id]?.contains(agent) == true
    }

    private mutating func filled(in divisions: [String]) async throws -> [String?: [Filled]] {
        if let known = counts[divisions] { return known }
        let reader = Principal(
            id: "apps:\(Desktop.name)", name: Desktop.name, clusterRoles: [.reporting], divisions: divisions,
            permissions: [])
        let summary = try await services.cluster.client(for: reader)
            .workItemSummary(groupBy: ["workbin"], query: ["unassigned": "true"])
        var byOwner: [String?: [Filled]] = [:]
        for group in summary.groups["workbin"] ?? [] where group.takeable > 0 {
            guard let workbin = workbins[group.id ?? ""] else { continue }
            let isPersonal = workbin.owner?.kind == "agent" || workbin.owner?.kind == "supervisor"
            byOwner[isPersonal ? workbin.owner?.id : nil, default: []].append((workbin, group.takeable))
        }
        counts[divisions] = byOwner
        return byOwner
    }
}
