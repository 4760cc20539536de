import HTTPServing
internal import JSONDocuments
import NIOCore
import NIOHTTP1

/// Gives a problem document to the bare 400 with which the server below answers what is not HTTP, or has too large a head.
final class UnreadableRequest: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    /// Bytes of the request line and the header fields together.
    static let headLimit = 80 << 10
    static let fieldLimit = 1_000

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        let pipeline = context.pipeline.syncOperations
        if let error = error as? HTTPParserError, let encoder = try? pipeline.handler(type: HTTPResponseEncoder.self) {
            // Only now, so that other answers pass no further handler. Where it fails, the connection is gone.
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

    /// Answers to earlier requests of the connection may still come by: a 400 of ours has its type already.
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
