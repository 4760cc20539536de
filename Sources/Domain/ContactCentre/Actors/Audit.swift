public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// An append-only audit trail.
public distributed actor Audit: EntityActor {
    public typealias ActorSystem = TandemSystem
    public typealias Command = AuditCommand

    public init(actorSystem: TandemSystem) { self.actorSystem = actorSystem }

    /// Appends an access to a customer's data, a change of access rights, or a restored gap.
    public distributed func recordAccess(_ entry: AuditEntry) async throws {
        _ = try await send(.note(entry))
    }

    /// Appends the request or the outcome of a supervisor's intervention.
    public distributed func recordIntervention(_ intervention: Intervention) async throws {
        _ = try await send(.intervene(intervention))
    }

    /// Appends entries of a backup, with their original times.
    distributed func restore(_ entries: [Archived]) async throws {
        _ = try await send(.restore(entries))
    }
}

extension TandemSystem {
    /// Returns the trail of accesses to a customer's data.
    public func audit(of customer: CustomerID) -> Audit { activate(AuditState.id(of: customer)) }

    func audit(_ trail: AuditTrail) -> Audit { activate(trail.entity) }

    /// The trail of supervisors' interventions.
    public var supervision: Audit { activate(AuditState.supervision) }

    /// The trail of the applications' changes of rights.
    public var rightsChanges: Audit { activate(AuditState.rightsChanges) }

    /// The trail of the applications' decisions that a restore must repeat.
    public var revocations: Audit { activate(AuditState.revocations) }

    /// The trail of the gaps that restored backups had.
    public var inheritedGaps: Audit { activate(AuditState.inheritedGaps) }
}
