public import Cluster
public import Distributed
internal import Primitives
public import Routing

/// The typed face of a queue. Where it runs is the shard map's business.
public distributed actor Queue {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: QueueCommand) async throws -> QueueReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of an agent.
public distributed actor Agent {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: AgentCommand) async throws -> AgentReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of a conversation.
public distributed actor Conversation {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: ConversationCommand) async throws -> ConversationReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of a thread, which knows its conversation.
public distributed actor ConversationThread {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: ThreadCommand) async throws -> ThreadReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of a customer.
public distributed actor Customer {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: CustomerCommand) async throws -> CustomerReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of a customer's keys; ``KeyStore`` says how they are used.
distributed actor DataKeys {
    typealias ActorSystem = TandemSystem

    distributed func perform(_ command: DataKeysCommand) async throws -> CustomerKeys {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of an identifier, which knows its customers.
public distributed actor Identifier {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: IdentifierCommand) async throws -> IdentifierReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of the list of erasures.
public distributed actor Erasures {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: ErasureCommand) async throws -> ErasureReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of what is known of who has done what.
public distributed actor Audit {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: AuditCommand) async throws -> AuditReply {
        throw CallError.notExecuted(.notHere)
    }
}

/// The typed face of the centre's configuration.
public distributed actor Centre {
    public typealias ActorSystem = TandemSystem

    public distributed func perform(_ command: CentreCommand) async throws -> CentreReply {
        throw CallError.notExecuted(.notHere)
    }
}

extension TandemSystem {
    public func queue(_ id: QueueID) throws -> Queue { try Queue.resolve(id: id.entity, using: self) }
    public func agent(_ id: AgentID) throws -> Agent { try Agent.resolve(id: id.entity, using: self) }
    public func conversation(_ id: ConversationID) throws -> Conversation {
        try Conversation.resolve(id: id.entity, using: self)
    }
    public func thread(_ id: ThreadID) throws -> ConversationThread {
        try ConversationThread.resolve(id: id.entity, using: self)
    }
    public func customer(_ id: CustomerID) throws -> Customer { try Customer.resolve(id: id.entity, using: self) }
    func dataKeys(of holder: KeyHolder) throws -> DataKeys {
        try DataKeys.resolve(id: EntityID(.keys, holder.name), using: self)
    }
    public func identifier(_ id: CustomerIdentifier) throws -> Identifier {
        try Identifier.resolve(id: id.entity, using: self)
    }
    public func audit(of customer: CustomerID) throws -> Audit {
        try Audit.resolve(id: AuditState.id(of: customer), using: self)
    }
    public var supervision: Audit { get throws { try Audit.resolve(id: AuditState.supervision, using: self) } }
    public var erasures: Erasures { get throws { try Erasures.resolve(id: ErasureState.id, using: self) } }
    public var centre: Centre {
        get throws { try Centre.resolve(id: EntityID(.centre, CentreState.key), using: self) }
    }
}

extension MethodTable {
    /// The kinds of entity of a contact centre.
    public static var contactCentre: MethodTable {
        var table = MethodTable()
        table.register(CentreState.self)
        table.register(QueueState.self)
        table.register(AgentState.self)
        table.register(ConversationState.self)
        table.register(ThreadState.self)
        table.register(CustomerState.self)
        table.register(IdentifierState.self)
        table.register(ErasureState.self)
        table.register(AuditState.self)
        table.register(DataKeysState.self)
        return table
    }
}
