public import Primitives

/// The registered entity kinds, by their numeric ids on the wire. The handshake compares its hash. No string from a
/// peer ever selects code.
public struct MethodTable: Sendable {
    private var entries: [EntityKind: EntityFunctions] = [:]
    /// The kinds with ``Entity/evictsWhenIdle``.
    private(set) var idleKinds: [EntityKind] = []

    /// - Parameter registry: the entity type of the cluster's registry. The simulator passes one with extra checks.
    public init<Registry: Entity>(registry: Registry.Type = ClusterState.self) {
        register(EchoState.self)
        register(registry)
    }

    /// Adds a kind of entity.
    @inlinable public mutating func register<E: Entity>(_ type: E.Type) {
        add(E.kind, .of(type), evictsWhenIdle: E.evictsWhenIdle)
    }

    @usableFromInline mutating func add(_ kind: EntityKind, _ functions: EntityFunctions, evictsWhenIdle: Bool) {
        precondition(entries[kind] == nil, "\(kind) is registered twice")
        let isTaken = functions.method == KeyList.question || entries.values.contains { $0.method == functions.method }
        precondition(!isTaken, "\(kind) has the method number \(functions.method) of something else")
        entries[kind] = functions
        if evictsWhenIdle { idleKinds.append(kind) }
    }

    /// Identifies the application in the handshake, by the entity kinds that existed in format 23.
    ///
    /// Later kinds are left out, so that every release has the same hash. The version floor guards their use.
    public var hash: UInt64 {
        var hash = UInt64(Frame.version) << 32 | UInt64(FormatVersion.v23.rawValue)
        for kind in EntityKind.allCases where kind.rawValue <= EntityKind.keys.rawValue {
            hash = StableHash.combine(hash, UInt64(entries[kind]?.method ?? 0) << 8 | UInt64(kind.rawValue))
        }
        return hash
    }

    /// Returns a command's name for the log: its case name, or its method number if it cannot be decoded.
    func name(of input: CommandInput, to entity: EntityID) -> String {
        switch input {
        case .typed(let command): return Self.name(of: command)
        case .bytes(method: KeyList.question, _): return "keys"
        case .bytes(let method, let bytes):
            let kind = entries[entity.kind]?.method == method ? entity.kind : entity.kind.subject
            guard let command = entries[kind]?.command(bytes) else { return "\(method)" }
            return Self.name(of: command)
        }
    }

    private static func name(of command: any EntityCommand) -> String {
        let mirror = Mirror(reflecting: command)
        guard mirror.displayStyle == .enum else { return "\(type(of: command))" }
        return mirror.children.first?.label ?? "\(command)"
    }

    func functions(of kind: EntityKind) -> EntityFunctions? { entries[kind] }

    func cell(for id: EntityID) -> EntityCell? { entries[id.kind]?.cell(key: id.key) }

    /// Returns a new cell with this committed state, or nil if the state does not decode.
    func cell(for id: EntityID, state: [UInt8]) -> EntityCell? {
        guard let cell = cell(for: id), (try? cell.restore(state, key: id.key)) != nil else { return nil }
        return cell
    }

    /// Returns the message that notifies an entity of a shard's forced recovery.
    func recoveryMessage(about shard: ShardID, to id: EntityID) -> StreamMessage? {
        func message<E: Entity>(_ entity: E) -> StreamMessage {
            StreamMessage(target: id, method: E.Command.method, payload: E.recoveredCommand(shard).encoded)
        }
        return cell(for: id).map { message($0.committed) }
    }
}
