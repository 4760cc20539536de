import HTTPServing
internal import JSONDocuments
import NIOCore
import NIOHTTP1

/// Adds a problem document to the bare 400 that the underlying server sends for invalid HTTP or oversized headers.
final class UnreadableRequest: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    /// Bytes of the request line and the header fields together.
    static let headLimit = 80 << 10
    static let fieldLimit = 1_000

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        let pipeline = context.pipeline.syncOperations
        if let error = error as? HTTPParserError, let encoder = try? pipeline.handler(type: HTTPResponseEncoder.self) {
            // Added only now, so that other responses need no extra handler. If this fails, the connection is already
            // closed.
            try? pipeline.addHandler(Answer(Self.problem(error)), position: .after(encoder))
        }
        context.fireErrorCaught(error)
    }

    private static func problem(_ error: HTTPParserError) -> Problem {
        guard error == .headerOverflow else { return .malformed("The request is not valid HTTP/1.1") }
        return .malformed(
            "Path, query and header fields have more than \(headLimit) bytes, or there are more than \(fieldLimit) fields"
        )
    }

    /// Responses to the connection's earlier requests may still pass. A 400 from a route already has a content type.
    private final class Answer: ChannelOutboundHandler {
        typealias OutboundIn = HTTPServerResponsePart
        typealias OutboundOut = HTTPServerResponsePart

        private let problem: Problem

        init(_ problem: Problem) { self.problem = problem }

        func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
            guard case .head(var head) = unwrapOutboundIn(data), head.status == .badRequest,
                !head.headers.contains(name: "Content-Type")
            else { return context.write(data, promise: promise) }
            let trace = RequestTrace(continuing: nil)
            let body = ByteBuffer(bytes: problem.body(trace: trace.id).encoded)
            head.headers.replaceOrAdd(name: "Content-Length", value: "\(body.readableBytes)")
            head.headers.add(name: "Content-Type", value: "application/problem+json")
            head.headers.add(name: RequestTrace.header, value: trace.text)
            context.write(wrapOutboundOut(.head(head)), promise: nil)
            context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: promise)
        }
    }
}
