import Cluster
import Primitives
import Testing

/// The registry's commands that carry an author for the audit.
@Suite struct AttributedCommandTests {
    private let author = ChangeAuthor(subject: "ada", node: "n1", address: "::1", request: "POST /drain")
    private let drain = ClusterCommand.drain(NodeID("n1"))

    @Test func `they decode, unless they are nested`() throws {
        let entry = ClusterAuditEntry(
            author: author, kind: "backup", id: "b", action: "read", after: [.init("a", .flag(true))])
        for command in [ClusterCommand.attributed(drain, author), .record(entry)] {
            #expect(try ClusterCommand(decoding: command.encoded) == command)
        }
        let nested = ClusterCommand.attributed(.attributed(drain, author), author)
        #expect(throws: WireError.self) { try ClusterCommand(decoding: nested.encoded) }
    }

    @Test func `none is sent while a node might not decode it`() {
        let old = ShardMap(shardCount: 1, nodes: [NodeID("n1")], format: .v23)
        for command in [drain, .raise(floor: 2)] {
            #expect(command.attributed(to: author, in: old, at: .v23) == command)
        }
        #expect(drain.attributed(to: author, in: old, at: .v24) == .attributed(drain, author))
    }
}
