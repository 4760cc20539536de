public import Cluster
public import NIOCore
public import Primitives

/// Runs entity code on a SwiftNIO event loop, beside the sockets of the same loop.
public final class NIOEntityLoop: EntityLoop {
    public let eventLoop: any EventLoop

    public init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    public var isCurrent: Bool { eventLoop.inEventLoop }

    public func execute(_ work: @escaping @Sendable () -> Void) { eventLoop.execute(work) }

    public func schedule(after delay: TimeSpan, _ work: @escaping @Sendable () -> Void) {
        // Refused only by a loop that has shut down, where no work runs any more.
        _ = try? eventLoop.scheduleCallback(in: .microseconds(max(0, delay.microseconds)), handler: Alarm(work: work))
    }

    /// A timer is never awaited or cancelled, so it does not need the promise and closures of a scheduled task.
    private final class Alarm: NIOScheduledCallbackHandler, Sendable {
        private let work: @Sendable () -> Void

        init(work: @escaping @Sendable () -> Void) { self.work = work }

        func handleScheduledCallback(eventLoop: some EventLoop) { work() }
    }
}
