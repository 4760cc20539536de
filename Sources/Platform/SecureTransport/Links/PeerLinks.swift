import Cluster
import NIOCore
import Primitives

/// The three links to one peer, and whether it is alive.
final class PeerLinks: Sendable {
    let node: NodeID
    /// By raw value of the class.
    let slots: [LinkSlot]
    private let environment: LinkEnvironment
    private let pulse: PeerPulse

    init(peer: TLSTransport.Peer, loop: (LinkClass) -> any EventLoop, environment: LinkEnvironment) {
        node = peer.node
        self.environment = environment
        let pulse = PeerPulse(now: environment.configuration.silenceClock)
        self.pulse = pulse
        slots = LinkClass.allCases.map { linkClass in
            LinkSlot(peer: peer, linkClass: linkClass, loop: loop(linkClass), pulse: pulse, environment: environment)
        }
    }

    /// Where the peer listens, and the disk that it has.
    var peer: TLSTransport.Peer {
        get { slots[0].peer }
        set { for slot in slots { slot.peer = newValue } }
    }

    func slot(_ linkClass: LinkClass) -> LinkSlot { slots[Int(linkClass.rawValue)] }

    /// Closes links over which the peer has named another disk.
    func dropUnless(disk: UInt64) {
        for slot in slots { slot.loop.execute { slot.dropUnless(disk: disk) } }
    }

    /// Dials the links, if this is the dialling side.
    func start() {
        for slot in slots { slot.start() }
    }

    /// Pings the peer at each interval, and closes all its links if the control link has been silent for too long. That
    /// also applies if the control link stays down, because the other links may hang on a peer that is gone.
    func watch() -> RepeatedTask {
        let interval = TimeAmount.microseconds(environment.configuration.pingInterval.microseconds)
        let timeout = TimeAmount.microseconds(environment.configuration.deadPeerTimeout.microseconds)
        return slot(.control).loop.scheduleRepeatedTask(initialDelay: interval, delay: interval) { _ in
            guard self.slots.contains(where: \.isUp) else { return self.pulse.beat() }
            let silence = self.pulse.silence
            guard silence > timeout else {
                if self.slot(.control).isUp { _ = self.slot(.control).send(Frame(.ping)) }
                return self.watchOthers(timeout)
            }
            let reason = "nothing heard on the control link for \(silence.nanoseconds / 1_000_000) ms"
            self.environment.refusals.note(.silentPeer, peer: self.node.name, detail: reason)
            for slot in self.slots { slot.loop.execute { slot.drop(reason: reason) } }
            self.pulse.beat()
        }
    }

    /// Pings idle links. A link can be half open while the control link is healthy: its peer has restarted, and the
    /// reset was lost. If only the peer sends on that link, this side would never notice, and if this side dials, it
    /// would never redial.
    private func watchOthers(_ timeout: TimeAmount) {
        for slot in slots where slot.linkClass != .control && slot.isUp {
            let silence = slot.heard.silence
            if silence > timeout * 3 {
                let reason = "nothing heard on the \(slot.linkClass) link for \(silence.nanoseconds / 1_000_000) ms"
                environment.refusals.note(.silentPeer, peer: node.name, detail: reason)
                slot.loop.execute { slot.drop(reason: reason) }
            } else if silence > timeout {
                _ = slot.send(Frame(.ping))
            }
        }
    }
}
