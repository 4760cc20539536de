import Synchronization
import JSONDocuments
import NIOCore
import NIOWebSocket

/// A path that accepts WebSockets. The handler authenticates the client itself; browsers cannot read a refused
/// handshake.
package struct SocketRoute: Sendable {
    let path: String
    let frames: SocketFrames
    private let handler: @Sendable (Call, WebSocket) async throws -> Void

    package init(
        _ path: String, frames: SocketFrames, handler: @escaping @Sendable (Call, WebSocket) async throws -> Void
    ) {
        self.path = path
        self.frames = frames
        self.handler = handler
    }

    func serve(_ call: Call, _ socket: WebSocket) async {
        call.services.metrics.countSockets(1, path: path)
        defer { call.services.metrics.countSockets(-1, path: path) }
        do {
            try call.applyRateLimit()
            try await handler(call, socket)
            socket.close(code: 1_000, reason: "")
        } catch {
            if Problem(error).status == 500 {
                call.services.failures.report("WebSocket failed", error, ["path": "\(path)"])
            }
            socket.close(for: error)
        }
    }
}

/// A WebSocket that exchanges JSON objects with a `type`. It sends pings, and closes when the client is silent or too
/// slow.
package struct WebSocket: Sendable {
    fileprivate final class Options: Sendable {
        let ignoresPongs = Atomic(false)
    }

    /// The most bytes of a message from the client.
    static let messageLimit = 16 << 10
    /// Messages from the client that wait for the handler; more close the connection.
    private static let unreadLimit = 64
    /// The most bytes that wait for a slow client before the connection is closed.
    private static let unsentLimit = 1 << 20

    /// The client's messages, including one pong for each ping, until the connection closes.
    package let messages: AsyncStream<JSONValue>
    private let channel: any Channel
    fileprivate let options = Options()

    /// Adds the WebSocket's handlers to the pipeline. Must be called on the channel's event loop.
    init(on channel: any Channel, after predecessor: any ChannelHandler) throws {
        let stream = AsyncStream.makeStream(of: JSONValue.self, bufferingPolicy: .bufferingOldest(Self.unreadLimit))
        messages = stream.stream
        self.channel = channel
        try channel.syncOptions?.setOption(
            .writeBufferWaterMark, value: .init(low: Self.unsentLimit / 2, high: Self.unsentLimit))
        try channel.syncOptions?.setOption(.tcpOption(.tcp_nodelay), value: 1)
        try channel.pipeline.syncOperations.addHandlers(
            WebSocketFrameEncoder(), ByteToMessageHandler(WebSocketFrameDecoder(maxFrameSize: Self.messageLimit)),
            WebSocketProtocolErrorHandler(),
            NIOWebSocketFrameAggregator(
                minNonFinalFragmentSize: 1, maxAccumulatedFrameCount: 64, maxAccumulatedFrameSize: Self.messageLimit),
            WebSocketHandler(socket: self, messages: stream.continuation), position: .after(predecessor))
    }

    /// Leaves pongs out of ``messages``, so that an idle connection wakes no task.
    package func ignorePongs(_ ignores: Bool) { options.ignoresPongs.store(ignores, ordering: .relaxed) }

    package func send(_ message: JSONValue) { send(encoded: message.encoded) }

    /// Sends a frame that has only a type.
    package func send(hint: some Choice) { send(["type": .text(hint.rawValue)]) }

    package func send(encoded json: some Sequence<UInt8>) { write(.text, ByteBuffer(bytes: json)) }

    /// Closes with 4000 plus the HTTP status of the error, and the problem's type as the reason.
    package func close(for error: any Error) {
        let problem = Problem(error)
        close(code: UInt16(4_000 + problem.status), reason: problem.type)
    }

    package func close(code: UInt16, reason: String) {
        var data = ByteBuffer(integer: code)
        data.writeString(reason)
        write(.connectionClose, data)
        channel.close(promise: nil)
    }

    fileprivate func write(_ opcode: WebSocketOpcode, _ data: ByteBuffer) {
        guard channel.isWritable else { return channel.close(promise: nil) }
        channel.writeAndFlush(WebSocketFrame(fin: true, opcode: opcode, data: data), promise: nil)
    }
}

private final class WebSocketHandler: ChannelInboundHandler {
    typealias InboundIn = WebSocketFrame

    private static let pingInterval = TimeAmount.seconds(10)
    private static let silenceLimit = TimeAmount.seconds(30)
    /// Messages from the client between two pings; more close the connection.
    private static let rateLimit = 200
    private static let pingText = Array(#"{"type":"ping"}"#.utf8)
    private static let pong = ByteBuffer(string: #"{"type":"pong"}"#)

    private let socket: WebSocket
    private let messages: AsyncStream<JSONValue>.Continuation
    private var lastHeard = NIODeadline.now()
    private var framesSincePing = 0
    private var awaitsPong = true
    /// The timer reaches the handler through this, until the handler is removed.
    private var timerTarget: NIOLoopBoundBox<WebSocketHandler?>?

    init(socket: WebSocket, messages: AsyncStream<JSONValue>.Continuation) {
        self.socket = socket
        self.messages = messages
    }

    func handlerAdded(context: ChannelHandlerContext) {
        timerTarget = NIOLoopBoundBox(self, eventLoop: context.eventLoop)
        schedulePing(in: Self.pingInterval + ConnectionTimers.resolution)
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        timerTarget?.value = nil
        messages.finish()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let frame = unwrapInboundIn(data)
        framesSincePing += 1
        guard framesSincePing <= Self.rateLimit else { return socket.close(code: 4_429, reason: "rate-limited") }
        switch frame.opcode {
        case .text:
            // Only a message shows that the page is running: the browser answers protocol pings for a frozen one too.
            lastHeard = .now()
            let text = frame.unmaskedData
            if text == Self.pong {
                // Further pongs only probe the connection, so they are not parsed and wake no task.
                guard awaitsPong, !socket.options.ignoresPongs.load(ordering: .relaxed) else { return }
                awaitsPong = false
            }
            guard let message = try? JSONParser.parse(Array(buffer: text)), message["type"]?.text != nil
            else {
                return socket.close(code: 1_007, reason: "a message must be a JSON object with a type")
            }
            if case .dropped = messages.yield(message) { socket.close(code: 4_429, reason: "rate-limited") }
        case .ping: socket.write(.pong, frame.unmaskedData)
        case .pong: break
        case .connectionClose: socket.close(code: 1_000, reason: "")
        default: socket.close(code: 1_003, reason: "only text messages are accepted")
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent { socket.close(code: 1_001, reason: "the server is stopping") }
        if event as? ChannelEvent == .inputClosed { context.close(promise: nil) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    private func schedulePing(in delay: TimeAmount) {
        guard let target = timerTarget else { return }
        ConnectionTimers.schedule(in: delay, on: target.eventLoop) { target.value?.ping() }
    }

    private func ping() {
        guard NIODeadline.now() - lastHeard < Self.silenceLimit else {
            return socket.close(code: 4_408, reason: "no answer to pings")
        }
        framesSincePing = 0
        awaitsPong = true
        socket.send(encoded: Self.pingText)
        schedulePing(in: Self.pingInterval)
    }
}
