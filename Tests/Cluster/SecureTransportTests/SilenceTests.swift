import Cluster
import Cryptography
import NIOCore
import Primitives
import SecureTransport
import Testing

/// Detection of silent peers and half-open links, over real sockets and on a manual clock.
@Suite struct SilenceTests {
    let authority: TestAuthority

    init() throws { authority = try TestAuthority() }

    private func node(_ name: String, peer: (String, Int)) throws -> TestNode {
        try TestNode(name, authority, peers: [peer]) {
            $0.pingInterval = .milliseconds(5)
            $0.deadPeerTimeout = .seconds(5)
        }
    }

    /// Opens a link from node `a` to `b` that answers no ping.
    private func openLink(_ linkClass: LinkClass, to b: TestNode, port: Int) async throws -> RawClient {
        let context = try authority.context(certificate: authority.issue("a"))
        let client = try await RawClient.connect(port: port) { try context.makeClientHandler(expecting: NodeID("b")) }
        try await wait("TLS up") { client.isActive }
        let hello = Hello(
            cluster: "test", node: NodeID("a"), linkClass: linkClass, incarnation: 1, methodTable: 42, shardCount: 64)
        client.send(Frame(.hello, payload: hello.encoded).bytes)
        try await wait("the \(linkClass) link up") { b.delegate.upClasses("a").contains(linkClass) }
        return client
    }

    @Test func `a silent peer is given up after the dead-peer time`() async throws {
        let b = try node("b", peer: ("a", 1))
        let client = try await openLink(.control, to: b, port: b.transport.start())
        try await b.advanceClock(by: .seconds(5))
        #expect(b.delegate.upClasses("a") == [.control])

        try await b.advanceClock(by: .milliseconds(1))
        #expect(b.delegate.record.reasons == ["nothing heard on the control link for 5001 ms"])
        #expect(b.refusals(.silentPeer) == 1)
        try await wait("the connection closed") { client.isClosed }
        await b.transport.stop()
    }

    @Test func `a link that is half open is given up though the control link is well`() async throws {
        let b = try node("b", peer: ("a", 1))
        let port = try await b.transport.start()
        let control = try await openLink(.control, to: b, port: port)
        let bulk = try await openLink(.bulk, to: b, port: port)
        for count in 1...3 {
            try await b.advanceClock(by: .seconds(5))
            control.send(Frame(.soft).bytes)
            try await wait("a frame on the control link") { b.delegate.record.frameCount == count }
        }
        #expect(b.delegate.upClasses("a") == [.control, .bulk])

        try await b.advanceClock(by: .milliseconds(1))
        #expect(b.delegate.record.reasons == ["nothing heard on the bulk link for 15001 ms"])
        #expect(b.delegate.upClasses("a") == [.control])
        try await wait("the bulk connection closed") { bulk.isClosed }
        await b.transport.stop()
    }

    @Test func `an idle pair keeps its links by pings`() async throws {
        let b = try TestNode("b", authority, peers: [("a", 1)])
        let a = try node("a", peer: ("b", await b.transport.start()))
        try await a.transport.start()
        try await a.waitUp("b")
        // Twice the time after which an unanswered link of any class would be given up.
        for _ in 0..<30 {
            try await a.advanceClock(by: .seconds(1))
            let before = a.transport.figures.snapshot.bytesReceived
            try await wait("a pong") { a.transport.figures.snapshot.bytesReceived > before }
        }
        #expect(a.delegate.record.reasons == [])
        await a.transport.stop()
        await b.transport.stop()
    }
}
