internal import Cluster
internal import Primitives
internal import Routing

/// One of the lists of `GET /audit`, as a backup names it. The applications' encrypted trails are not among them,
/// because the key file has their content.
enum AuditTrail: Equatable {
    case configuration, cluster, supervision
    case accesses(CustomerID)

    private static let general: [AuditTrail] = [.configuration, .cluster, .supervision]

    init?(name: String) {
        let accesses: AuditTrail? = IDFormat.customer.fits(name) ? .accesses(CustomerID(name)) : nil
        guard let trail = accesses ?? Self.general.first(where: { $0.name == name }) else { return nil }
        self = trail
    }

    /// Returns the trail that an entity's archive belongs to, if any.
    init?(of entity: EntityID) {
        let trail = entity.kind == .audit ? AuditTrail(name: entity.key) : Self.general.first { $0.origin == entity }
        guard let trail else { return nil }
        self = trail
    }

    var name: String { entity.key }

    var customer: CustomerID? {
        guard case .accesses(let customer) = self else { return nil }
        return customer
    }

    /// The entity that archives restored entries.
    var entity: EntityID {
        switch self {
        case .configuration: AuditState.restoredConfigurationChanges
        case .cluster: AuditState.restoredClusterChanges
        case .supervision: AuditState.supervision
        case .accesses(let customer): AuditState.id(of: customer)
        }
    }

    /// The entity that archives new entries, if that is another one.
    var origin: EntityID? {
        switch self {
        case .configuration: CentreState.id
        case .cluster: EntityID(.cluster, ClusterState.key)
        case .supervision, .accesses: nil
        }
    }

    /// Whether the trail's readers can decode the entry.
    func accepts(_ entry: Archived) -> Bool {
        switch self {
        case .configuration: (try? ConfigurationAuditEntry(decoding: entry.content)) != nil
        case .cluster: (try? ClusterAuditEntry(decoding: entry.content)) != nil
        case .supervision: (try? Intervention(decoding: entry.content)) != nil
        case .accesses: (try? AuditEntry(decoding: entry.content)) != nil
        }
    }
}
