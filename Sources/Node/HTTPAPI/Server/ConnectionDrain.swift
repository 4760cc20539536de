package import HummingbirdCore
package import Logging
package import NIOCore
import Synchronization

/// Keeps serving connections for a while after the listener has closed. Then idle ones close, and busy ones close after
/// their response.
///
/// The server signals every connection to quiesce as soon as it stops listening. This type delays that signal until the
/// node has handed over its leaderships, so that clients rarely hit a closed connection. Meanwhile, responses ask them
/// to open a new one, which another node accepts.
package final class ConnectionDrain: Sendable {
    private struct State {
        var isReleased = false
        var channels: [ObjectIdentifier: any Channel] = [:]
    }

    private static let look = Duration.milliseconds(50)

    private let state = Mutex(State())

    package init() {}

    var isReleased: Bool { state.withLock(\.isReleased) }

    fileprivate func add(_ channel: any Channel) { state.withLock { $0.channels[ObjectIdentifier(channel)] = channel } }
    fileprivate func remove(_ channel: any Channel) { state.withLock { $0.channels[ObjectIdentifier(channel)] = nil } }

    /// Waits until clients have left, as each response asks them to. A request that races with the closing of an idle
    /// connection gets no response.
    /// - Returns: whether no connection is left.
    @discardableResult package func empties(within limit: Duration) async -> Bool {
        let began = ContinuousClock.now
        while !state.withLock(\.channels.isEmpty) {
            guard ContinuousClock.now - began < limit else { return false }
            do { try await Task.sleep(for: Self.look) } catch { return false }
        }
        return true
    }

    /// Signals every connection to quiesce.
    package func release() {
        let channels = state.withLock { state in
            state.isReleased = true
            return Array(state.channels.values)
        }
        for channel in channels { Self.end(channel) }
    }

    fileprivate static func end(_ channel: any Channel) {
        channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
    }
}

/// Delays the server's quiesce signal while a drain is in progress.
private final class DrainHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let drain: ConnectionDrain

    init(drain: ConnectionDrain) { self.drain = drain }

    func handlerAdded(context: ChannelHandlerContext) { drain.add(context.channel) }
    func handlerRemoved(context: ChannelHandlerContext) { drain.remove(context.channel) }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent, !drain.isReleased { return }
        context.fireUserInboundEventTriggered(event)
    }
}

/// Adds a drain to another kind of channel, and starts serving each connection as soon as it is set up.
///
/// The server drops, without closing them, connections that are set up just as it stops listening. They would get no
/// response before the drain ends, and a dropped NIO channel with an unfinished writer crashes the process as soon as
/// it is active. Serving therefore does not depend on `handle(value:logger:)`, which matters only for the server's own
/// count.
package struct DrainedChannel<Base: ServerChildChannel>: ServerChildChannel {
    package struct Value: ServerChildChannelValue {
        package let channel: any Channel
        let serving: Task<Void, Never>
    }

    private let base: Base
    private let drain: ConnectionDrain
    private let executor: @Sendable (any EventLoop) -> any TaskExecutor

    /// - Parameter executor: runs tasks on the connection's own event loop, where its bytes arrive and most calls go. A
    ///   hop to another thread and back for each request would cost more than the work itself.
    package init(
        base: Base, drain: ConnectionDrain, executor: @escaping @Sendable (any EventLoop) -> any TaskExecutor
    ) {
        self.base = base
        self.drain = drain
        self.executor = executor
    }

    package func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeCompletedFuture {
            try channel.pipeline.syncOperations.addHandler(DrainHandler(drain: drain))
        }
        .flatMap { base.setup(channel: channel, logger: logger) }
        .flatMapError { error in
            // Nothing else would close it.
            channel.close(promise: nil)
            return channel.eventLoop.makeFailedFuture(error)
        }
        .map { value in
            // The connection arrived at the last moment, and has missed the quiesce signal.
            if drain.isReleased { ConnectionDrain.end(channel) }
            let serving = Task(executorPreference: executor(channel.eventLoop)) {
                await base.handle(value: value, logger: logger)
            }
            return Value(channel: channel, serving: serving)
        }
    }

    package func handle(value: Value, logger: Logger) async {
        await withTaskCancellationHandler {
            await value.serving.value
        } onCancel: {
            value.serving.cancel()
        }
    }
}
