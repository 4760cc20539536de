import NIOCore
import NIOHTTP1

/// Guards NIO's upgrade handler, which closes a connection without a response when it refuses an upgrade.
///
/// Any upgrade that would not succeed becomes a plain request. The gate also closes connections that send no request.
final class UpgradeGate: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart

    private static let firstRequestTimeout = TimeAmount.seconds(30)

    private let isSocketPath: (String) -> Bool
    /// Runs until the first request's head arrives.
    private var deadline: Scheduled<Void>?

    init(isSocketPath: @escaping (String) -> Bool) { self.isSocketPath = isSocketPath }

    func handlerAdded(context: ChannelHandlerContext) {
        deadline = context.eventLoop.scheduleTask(in: Self.firstRequestTimeout) { [channel = context.channel] in
            channel.close(promise: nil)
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) { deadline?.cancel() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(var head) = unwrapInboundIn(data) else { return context.fireChannelRead(data) }
        let isFirst = deadline != nil
        deadline.take()?.cancel()
        if head.headers.contains(name: "upgrade"), !(isFirst && isWebSocketRequest(head)) {
            head.headers.remove(name: "upgrade")
            // The decoder reads no further request after one that asked for an upgrade.
            head.headers.replaceOrAdd(name: "connection", value: "close")
        }
        context.fireChannelRead(wrapInboundOut(.head(head)))
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent, deadline != nil { context.close(promise: nil) }
        context.fireUserInboundEventTriggered(event)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard deadline != nil else { return context.fireErrorCaught(error) }
        context.close(promise: nil)
    }

    private func isWebSocketRequest(_ head: HTTPRequestHead) -> Bool {
        let headers = head.headers
        return head.method == .GET && isSocketPath(head.path)
            && headers["upgrade"].map { $0.lowercased() } == ["websocket"]
            && headers[canonicalForm: "connection"].contains { $0.lowercased() == "upgrade" }
            && headers["sec-websocket-version"] == ["13"] && headers[canonicalForm: "sec-websocket-key"].count == 1
    }
}

extension HTTPRequestHead {
    var path: String { String(uri.prefix { $0 != "?" }) }
}
