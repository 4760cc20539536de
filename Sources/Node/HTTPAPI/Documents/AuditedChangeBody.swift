import Cluster
internal import JSONDocuments
import NodeLog
import Primitives
import Routing

/// An archived change of the configuration or of the cluster, in JSON.
struct AuditedChangeBody {
    static let configurationKinds = [
        "agent", "decisionTable", "eventType", "group", "members", "organization", "queue", "rulesSchema", "schedule",
        "serviceLine", "skill", "treatment", "utilization", "workbin", "worktype", "wrapUpCode",
    ]
    static let kinds =
        configurationKinds + [
            "backup", "cluster", "erasureParticipant", "joinToken", "node", "operation", "redaction", "scores", "shard",
        ]

    static let clusterSources = [EntityID(.cluster, ClusterState.key), AuditState.restoredClusterChanges]

    static let schema = Schema.object(
        "AuditedChange",
        [
            .required("kind", .choice(kinds)), .required("id", .anyText),
            .required("action", .anyText, "For configuration: created, updated or deleted."),
            .optional("version", .count, "The configuration version, as in ETag."), .optional("division", .anyText),
            .optional("before", .anything, "A list of members holds only those that changed."),
            .optional("after", .anything),
            .optional("truncated", .flag, "before and after were too large to store."),
        ])

    let time: Instant
    let kind: String
    let id: String
    /// A reader must be allowed to see all of these.
    let divisions: [String]
    private let action: String
    private let author: ChangeAuthor?
    /// Rendered only for entries that pass the filters.
    private let details: () -> JSONValue

    var who: String { author?.subject ?? "" }

    init(_ item: ArchiveList.Item) throws(WireError) {
        time = Instant(microseconds: item.cursor.place.time)
        if Self.clusterSources.contains(item.entity) {
            let entry = try ClusterAuditEntry(decoding: item.content)
            kind = entry.kind
            id = entry.id
            action = entry.action
            author = entry.author
            divisions = []
            details = { .fields(["before": Self.object(entry.before), "after": Self.object(entry.after)]) }
        } else {
            let entry = try ConfigurationAuditEntry(decoding: item.content)
            kind = entry.kind
            id = entry.id
            action = entry.action.rawValue
            author = entry.author
            divisions = [entry.division, entry.previousDivision ?? entry.division]
            details = { Self.details(of: entry) }
        }
    }

    var json: JSONValue {
        let subject: [JSONValue.Member] = [
            .init("kind", .text(kind)), .init("id", .text(id)), .init("action", .text(action)),
        ]
        return .fields([
            "time": .time(time), "who": .text(who), "what": .text("\(kind).\(action)"),
            "node": .text(author?.node ?? ""), "address": author?.address.map(JSONValue.text),
            "request": author?.request.map(JSONValue.text), "change": .object(subject + (details().members ?? [])),
        ])
    }

    private static func object(_ fields: [Notice.Pair]) -> JSONValue? {
        fields.isEmpty ? nil : .object(fields.map { .init($0.name, CloudEvent.value($0.value)) })
    }

    private static func details(of entry: ConfigurationAuditEntry) -> JSONValue {
        .fields([
            "version": .integer(Int64(clamping: entry.version)),
            "division": entry.division.isEmpty ? nil : .text(entry.division),
            "before": entry.before.flatMap { document($0, id: entry.id) },
            "after": entry.after.flatMap { document($0, id: entry.id) }, "truncated": entry.isTruncated ? true : nil,
        ])
    }

    /// Renders a document as its GET route does.
    private static func document(_ what: CentreChange.What, id: String) -> JSONValue? {
        func view(_ kind: ConfigurationKind) -> JSONValue? {
            var centre = CentreState(key: CentreState.key)
            centre.apply(CentreChange(version: 1, what: what), at: .zero)
            return kind.find(centre, id)?.view
        }
        switch what {
        case .agent, .agentInGroups:
            // Memberships have entries of their own.
            let fields = view(ConfigurationRoutes.agents)?.members ?? []
            return .object(fields.filter { $0.name != "queues" && $0.name != "groups" })
        case .members(_, let members): return ["members": .list(members.map(MemberRoutes.item))]
        case .utilization(let rules): return UtilizationBody.view(rules)
        case .organization(let settings): return OrganizationRoutes.view(settings)
        case .skill: return view(ConfigurationRoutes.skills)
        case .queue: return view(ConfigurationRoutes.queues)
        case .group: return view(ConfigurationRoutes.groups)
        case .wrapUpCode: return view(ConfigurationRoutes.wrapUpCodes)
        case .schedule: return view(ServiceLineRoutes.schedules)
        case .serviceLine: return view(ServiceLineRoutes.lines)
        case .treatment: return view(TreatmentRoutes.treatments)
        case .eventType: return view(EventTypeRoutes.types)
        case .worktype: return view(WorktypeRoutes.worktypes)
        case .workbin: return view(WorktypeRoutes.workbins)
        case .placement: return nil
        case .rules(let id, let record): return record.map { RuleBody.audited(id, $0) }
        }
    }
}
