import Cluster
import Primitives
import Routing

/// Entities that are asked anything, by anybody, at any time. The first byte says which entity; then come commands, each
/// behind two bytes for the time that passes and two for its length.
enum Entities {
    static func play(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let kind = bytes.first else { return }
        let rest = bytes.dropFirst()
        switch kind % 13 {
        case 0: try play(QueueState.self, rest)
        case 1: try play(AgentState.self, rest)
        case 2: try play(ConversationState.self, rest)
        case 3: try play(CentreState.self, rest)
        case 4: try play(ClusterState.self, rest)
        case 6: try play(CustomerState.self, rest)
        case 7: try play(IdentifierState.self, rest)
        case 8: try play(ErasureState.self, rest)
        case 9: try play(ThreadState.self, rest)
        case 10: try play(AuditState.self, rest)
        case 11: try play(DataKeysState.self, rest)
        case 12: try play(RuleDataState.self, rest)
        default: try play(RegisterState.self, rest)
        }
    }

    private static let begin = Instant(microseconds: 1_760_000_000_000_000)
    private static let commandLimit = 64

    private static func play<E: Entity>(_ type: E.Type, _ bytes: ArraySlice<UInt8>) throws(FuzzTarget.Finding) {
        var rest = bytes
        var play = Play<E>(now: begin)
        for _ in 0..<commandLimit {
            guard rest.count >= 4 else { break }
            let head = rest.prefix(4).map { Int($0) }
            let command = rest.dropFirst(4).prefix(head[2] | head[3] << 8)
            rest = rest.dropFirst(4 + command.count)
            try play.pass(.milliseconds(Int64(head[0] | head[1] << 8) * 10))
            guard let command = try? E.Command(decoding: Array(command)) else { continue }
            try play.decide(command)
        }
        try play.expectReadable()
    }

    /// One entity and its log.
    private struct Play<E: Entity> {
        var state = E(key: "x")
        var soft = E.freshSoft()
        var now: Instant

        /// Timers that come due on the way are told, as a shard tells them.
        mutating func pass(_ span: TimeSpan) throws(FuzzTarget.Finding) {
            let end = now + span
            for _ in 0..<8 {
                guard let due = state.nextDue(soft: soft), due <= end else { break }
                now = max(now, due)
                try decide(E.dueCommand)
            }
            now = end
        }

        mutating func decide(_ command: E.Command) throws(FuzzTarget.Finding) {
            var context = DecisionContext(now: now, random: SeededRandom(seed: 1), shardCount: 16)
            let decision = state.decide(command, soft: &soft, in: &context)
            var next = state
            for event in decision.events {
                let written = event.encoded
                guard let read = try? E.Event(decoding: written), read.encoded == written else {
                    throw FuzzTarget.Finding(
                        description: "\(E.kind) logs an event that replicas read otherwise: \(event)")
                }
                next.apply(read, at: now)
            }
            if let after = decision.after, after.written != next.written {
                throw FuzzTarget.Finding(description: "\(E.kind) and its replicas disagree after \(command)")
            }
            state = next
        }

        func expectReadable() throws(FuzzTarget.Finding) {
            let written = state.written
            guard let read = try? Records.rewritten(E.self, written) else {
                throw FuzzTarget.Finding(description: "\(E.kind) cannot be read from its snapshot")
            }
            guard read == written else {
                throw FuzzTarget.Finding(description: "\(E.kind) is another one in its snapshot")
            }
        }
    }
}

extension Entity {
    fileprivate var written: [UInt8] {
        var writer = ByteWriter()
        encodeState(into: &writer)
        return writer.bytes
    }
}
