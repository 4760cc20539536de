import NIOCore
import Synchronization

/// Gives all connections that are due at about the same time one timer.
///
/// An event loop searches all its timers to cancel one, so a timer for each connection would slow every request.
enum ConnectionTimers {
    private struct Slot: Hashable {
        let loop: ObjectIdentifier
        let deadline: NIODeadline
    }

    static let resolution = TimeAmount.milliseconds(500)
    private static let slots = Mutex<[Slot: [@Sendable () -> Void]]>([:])

    /// Runs the work on the loop, up to ``resolution`` early. It cannot be cancelled, so it should retain little.
    static func schedule(in delay: TimeAmount, on loop: any EventLoop, _ work: @escaping @Sendable () -> Void) {
        let due = (NIODeadline.now() + delay).uptimeNanoseconds
        let deadline = NIODeadline.uptimeNanoseconds(due - due % UInt64(resolution.nanoseconds))
        let slot = Slot(loop: ObjectIdentifier(loop), deadline: deadline)
        let isFirst = slots.withLock { slots in
            defer { slots[slot, default: []].append(work) }
            return slots[slot] == nil
        }
        guard isFirst else { return }
        loop.scheduleTask(deadline: deadline) {
            for work in slots.withLock({ $0.removeValue(forKey: slot) }) ?? [] { work() }
        }
    }
}
