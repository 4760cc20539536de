internal import Primitives
internal import Synchronization

/// The outlet for a node's frames. It is closed before the transport is set, and after the node has stopped.
final class TransportPort: Sendable {
    private let transport: Mutex<(any Transport)?> = Mutex(nil)
    /// Stamped on every frame, so that the receiver switches to a format before it handles anything written in it.
    let format: ActiveFormat

    init(format: ActiveFormat) { self.format = format }

    func open(_ transport: any Transport) { self.transport.withLock { $0 = transport } }
    func close() { transport.withLock { $0 = nil } }

    func follow(_ members: [ClusterMember]) { transport.withLock { $0 }?.follow(members) }
    /// The links' metrics; empty while the port is closed.
    var figures: LinkFigures { transport.withLock { $0 }?.linkFigures ?? LinkFigures() }

    /// - Returns: false when nothing was sent.
    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool {
        var frame = frame
        frame.format = format.current
        return transport.withLock { $0 }?.send(frame, to: peer, on: linkClass) ?? false
    }
}
