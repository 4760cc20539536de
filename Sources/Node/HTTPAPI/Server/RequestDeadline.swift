import NIOCore

/// Closes the connection if too much time passes between a request's first byte and its response's first byte.
///
/// A client that sends a byte now and then is never idle, and could hold a connection for ever (Slowloris). Event
/// streams are not affected, because their response starts at once. The handler sees bytes, not requests.
final class RequestDeadline: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private let limit: TimeAmount
    /// The arrival time of the first byte that has no response yet.
    private var began: NIODeadline?
    /// One timer for the connection, not one for each request.
    private var timer: Scheduled<Void>?

    init(limit: TimeAmount) { self.limit = limit }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if began == nil {
            began = .now()
            if timer == nil { look(after: limit, context) }
        }
        context.fireChannelRead(data)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        began = nil
        context.write(data, promise: promise)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        timer?.cancel()
        timer = nil
    }

    private func look(after wait: TimeAmount, _ context: ChannelHandlerContext) {
        timer = context.eventLoop.assumeIsolated().scheduleTask(in: wait) { [self] in
            timer = nil
            guard let began else { return }
            let left = began + limit - .now()
            if left > .zero { look(after: left, context) } else { context.close(promise: nil) }
        }
    }
}
