package import HummingbirdCore
package import Logging
package import NIOCore

/// Wraps another kind of channel, and adds a handler that sees its bytes first.
package struct FrontedChannel<Base: ServerChildChannel>: ServerChildChannel {
    package typealias Value = Base.Value

    private let base: Base
    private let front: @Sendable () throws -> any ChannelHandler

    /// - Parameter front: makes the handler of one connection.
    package init(base: Base, front: @escaping @Sendable () throws -> any ChannelHandler) {
        self.base = base
        self.front = front
    }

    package func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(try front()) }
            .flatMap { base.setup(channel: channel, logger: logger) }
    }

    package func handle(value: Value, logger: Logger) async { await base.handle(value: value, logger: logger) }
}
