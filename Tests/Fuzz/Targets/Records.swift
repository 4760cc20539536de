import Cluster
import Primitives
import Routing

/// What stands in the logs and snapshots of shards: records, events and states of entities. The first byte says which.
enum Records {
    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let kind = bytes.first else { return }
        let rest = Array(bytes.dropFirst())
        switch kind % 16 {
        case 0: try expectStable("record", rest) { try PayloadForm.record.rewritten($0) }
        case 1: _ = try? LoggedEntities.changes(inRecord: rest)
        case 2: _ = try? LoggedEntities.states(inSnapshot: rest)
        case 3: try expectStable("map", rest) { try ShardMap(decoding: $0).encoded }
        case 4: try state(of: QueueState.self, rest)
        case 5: try state(of: AgentState.self, rest)
        case 6: try state(of: ConversationState.self, rest)
        case 7: try state(of: CentreState.self, rest)
        case 8: try state(of: ClusterState.self, rest)
        case 10: try state(of: CustomerState.self, rest)
        case 11: try state(of: IdentifierState.self, rest)
        case 12: try state(of: ErasureState.self, rest)
        case 13: try state(of: ThreadState.self, rest)
        case 14: try state(of: AuditState.self, rest)
        case 15: try state(of: DataKeysState.self, rest)
        default: try state(of: RegisterState.self, rest)
        }
    }

    private static func state<E: Entity>(of type: E.Type, _ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        try expectStable("state of \(E.kind)", bytes) { try rewritten(type, $0) }
    }

    static func rewritten<E: Entity>(_ type: E.Type, _ bytes: [UInt8]) throws(WireError) -> [UInt8] {
        var reader = ByteReader(bytes)
        let state = try E(key: "x", decodingState: &reader)
        try reader.finish()
        var writer = ByteWriter()
        state.encodeState(into: &writer)
        return writer.bytes
    }
}
