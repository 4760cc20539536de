import Cluster
import Primitives
import Routing

/// What stands inside the replies of other nodes: answers of entities and of nodes, and what entities have put aside. The
/// first byte says which.
enum Answers {
    private typealias Rewrite = @Sendable ([UInt8]) throws -> [UInt8]

    /// New ones go to the end: the corpus knows them by their places.
    private static let readers: [(name: String, rewrite: Rewrite)] =
        [
            reader(QueueReply.self), reader(AgentReply.self), reader(ConversationReply.self), reader(CentreReply.self),
            reader(CustomerReply.self), reader(IdentifierReply.self), reader(ErasureReply.self),
            reader(ThreadReply.self), reader(AuditReply.self), reader(CustomerKeys.self), reader(RegisterReply.self),
            reader(ClusterReply.self), reader(KeyList.self), reader(NodeFigures.self), reader(ShardReport.self),
            reader(AuditEntry.self), reader(Intervention.self), reader(.events), reader(.archivedEntry),
            reader(.archivePiece), reader(.streamProgress),
            ("journey event", { try JourneyEvent(archived: $0).archived().content }),
            reader(.feedReply),
        ]

    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let kind = bytes.first else { return }
        let (name, rewrite) = readers[Int(kind) % readers.count]
        try expectStable(name, Array(bytes.dropFirst()), rewrite)
    }

    private static func reader<Value: WireValue & Sendable>(_ type: Value.Type) -> (name: String, rewrite: Rewrite) {
        ("\(type)", { try Value(decoding: $0).encoded })
    }

    private static func reader(_ form: PayloadForm) -> (name: String, rewrite: Rewrite) {
        ("\(form)", { try form.rewritten($0) })
    }
}
