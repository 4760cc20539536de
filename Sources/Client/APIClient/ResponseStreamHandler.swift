public import NIOCore
import NIOHTTP1

/// One part of a streamed response: the head first, then the body in the chunks in which it arrives.
public enum ResponsePart: Sendable {
    /// The status and header fields; its body is empty.
    case head(APIResponse)
    case body(ByteBuffer)
}

/// Passes one response to a stream without interpreting it, until either side ends it.
final class ResponseStreamHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart

    private let parts: AsyncThrowingStream<ResponsePart, any Error>.Continuation

    init(parts: AsyncThrowingStream<ResponsePart, any Error>.Continuation) {
        self.parts = parts
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            deliver(.head(APIResponse(status: Int(head.status.code), headers: Array(head.headers), body: [])), context)
        case .body(let chunk): deliver(.body(chunk), context)
        case .end: end(context, throwing: nil)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        end(context, throwing: .connectionLost("the server closed the connection"))
        context.fireChannelInactive()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case IdleStateHandler.IdleStateEvent.read = event { end(context, throwing: .timedOut) }
        context.fireUserInboundEventTriggered(event)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        end(context, throwing: .connectionLost("\(error)"))
    }

    private func deliver(_ part: ResponsePart, _ context: ChannelHandlerContext) {
        if case .dropped = parts.yield(part) { end(context, throwing: .tooLarge) }
    }

    private func end(_ context: ChannelHandlerContext, throwing error: APIClientError?) {
        parts.finish(throwing: error)
        context.close(promise: nil)
    }
}
