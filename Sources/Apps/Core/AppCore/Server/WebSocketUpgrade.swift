import HTTPServing
import HummingbirdCore
import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1
import NIOWebSocket

/// Turns an HTTP connection into a WebSocket at any of its requests. Every other request passes through.
///
/// NIO's own upgrade handler looks only at a connection's first request, which fails behind a proxy that reuses
/// connections, and it closes the connection without a response when it refuses an upgrade.
final class WebSocketUpgrade: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private enum State {
        case http(requestsInProgress: Int)
        case requested(HTTPRequestHead)
        case switching
    }

    /// Only computes the response's headers.
    private static let handshake = NIOWebSocketServerUpgrader { channel, _ in
        channel.eventLoop.makeSucceededFuture([:])
    } upgradePipelineHandler: { channel, _ in
        channel.eventLoop.makeSucceededVoidFuture()
    }

    private let isSocketPath: (String) -> Bool
    private let upgraded: (WebSocket, HTTPRequestHead) -> Void
    private var state = State.http(requestsInProgress: 0)

    init(isSocketPath: @escaping (String) -> Bool, upgraded: @escaping (WebSocket, HTTPRequestHead) -> Void) {
        self.isSocketPath = isSocketPath
        self.upgraded = upgraded
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        // Once the decoder is gone the data is raw bytes, which a client may not send before the response.
        if case .switching = state { return context.close(promise: nil) }
        switch (state, unwrapInboundIn(data)) {
        case (.http(0), .head(let head)) where isWebSocketRequest(head): state = .requested(head)
        case (.http(let count), .head(var head)):
            // The decoder reads no further request after one that asked for an upgrade.
            if head.headers.contains(name: "upgrade") { head.headers.replaceOrAdd(name: "connection", value: "close") }
            state = .http(requestsInProgress: count + 1)
            context.fireChannelRead(wrapInboundOut(.head(head)))
        case (.http, _): context.fireChannelRead(data)
        case (.requested(let head), .end): upgrade(head, context)
        default: break
        }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if case .http(let count) = state, case .end = unwrapOutboundIn(data) {
            state = .http(requestsInProgress: count - 1)
        }
        context.write(data, promise: promise)
    }

    private func upgrade(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        state = .switching
        let channel = context.channel
        let pipeline = context.pipeline.syncOperations
        let headers = Self.handshake.buildUpgradeResponse(
            channel: channel, upgradeRequest: head, initialResponseHeaders: [:])
        // The decoder leaves asynchronously, so it goes before the response that lets the client send frames.
        channel.eventLoop
            .makeCompletedFuture(withResultOf: {
                pipeline.removeHandler(try pipeline.handler(type: ByteToMessageHandler<HTTPRequestDecoder>.self))
            }).flatMap { $0 }
            .flatMap { headers }.assumeIsolated()
            .flatMapThrowing { [self] headers in
                let response = HTTPResponseHead(version: .http1_1, status: .switchingProtocols, headers: headers)
                context.write(wrapOutboundOut(.head(response)), promise: nil)
                context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
                let socket = try WebSocket(on: channel, after: self)
                let http: [any RemovableChannelHandler] = [
                    try pipeline.handler(type: HTTPResponseEncoder.self), try pipeline.handler(type: HTTP1Rules.self),
                    try pipeline.handler(type: HTTP1ToHTTPServerCodec.self),
                    try pipeline.handler(type: HTTPConnectionStateHandler.self), self,
                ]
                for handler in http { pipeline.removeHandler(handler, promise: nil) }
                upgraded(socket, head)
            }
            .whenFailure { _ in channel.close(promise: nil) }
    }

    private func isWebSocketRequest(_ head: HTTPRequestHead) -> Bool {
        let headers = head.headers
        return head.method == .GET && isSocketPath(head.path)
            && headers["upgrade"].map { $0.lowercased() } == ["websocket"]
            && headers["sec-websocket-version"] == ["13"] && headers[canonicalForm: "sec-websocket-key"].count == 1
    }
}

extension HTTPRequestHead {
    var path: String { String(uri.prefix { $0 != "?" }) }
}
