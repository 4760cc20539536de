import Cryptography
import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypes
import NIOHTTPTypesHTTP1
import NIOWebSocket
import TandemSDK

/// Listens for HTTP and WebSocket connections on one port.
enum AppServer {
    /// Connections served at once; further ones wait in the system's backlog.
    private static let connectionLimit = 20_000

    /// Serves until a graceful shutdown.
    static func run(routes: [Route], sockets: [SocketRoute], services: Services, logger: Logger) async throws {
        let listen = services.settings.listen
        let tls = try listen.certificate.map { try TLSContext.server(certificateFile: $0, keyFile: listen.key ?? "") }
        let paths = Dictionary(uniqueKeysWithValues: sockets.map { (TandemClient.basePath + $0.path, $0) })
        let application = Application(
            responder: Dispatcher(routes: routes, services: services),
            server: HTTPServerBuilder { AppChannel(responder: $0, sockets: paths, tls: tls, services: services) },
            configuration: ApplicationConfiguration(
                address: .hostname(listen.host, port: listen.port), backlog: 4_096,
                availableConnectionsDelegate: MaximumAvailableConnections(connectionLimit)),
            logger: logger)
        do {
            try await application.run()
        } catch let error as IOError {
            throw StartupError("\(listen.host):\(listen.port) cannot be used: \(error)")
        }
    }
}

/// One connection, which its first request makes either HTTP or a WebSocket.
private struct AppChannel: HTTPChannelHandler {
    enum Mode: Sendable {
        case http(NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart>)
        case socket(WebSocket, HTTPRequestHead)
    }

    struct Value: ServerChildChannelValue {
        let channel: any Channel
        let mode: EventLoopFuture<Mode>
    }

    private static let idleTimeout = Duration.seconds(120)

    let responder: Responder
    let sockets: [String: SocketRoute]
    let tls: TLSContext?
    let services: Services

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        let upgrader = NIOTypedWebSocketServerUpgrader<Mode>(maxFrameSize: WebSocket.messageLimit) { channel, _ in
            channel.eventLoop.makeSucceededFuture([:])
        } upgradePipelineHandler: { channel, head in
            channel.eventLoop.makeCompletedFuture { .socket(try WebSocket(on: channel), head) }
        }
        let configuration = NIOTypedHTTPServerUpgradeConfiguration(upgraders: [upgrader]) { channel in
            channel.eventLoop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandlers(
                    HTTP1ToHTTPServerCodec(secure: tls != nil),
                    HTTPConnectionStateHandler(idleTimeout: Self.idleTimeout, logger: logger))
                return .http(
                    try NIOAsyncChannel(
                        wrappingChannelSynchronously: channel, configuration: .init(isOutboundHalfClosureEnabled: true))
                )
            }
        }
        return channel.eventLoop.makeCompletedFuture {
            let pipeline = channel.pipeline.syncOperations
            if let tls { try pipeline.addHandler(try tls.makeServerHandler()) }
            let encoder = HTTPResponseEncoder()
            let decoder = ByteToMessageHandler(HTTPRequestDecoder(leftOverBytesStrategy: .forwardBytes))
            let gate = UpgradeGate { sockets[$0] != nil }
            let upgrade = NIOTypedHTTPServerUpgradeHandler(
                httpEncoder: encoder, extraHTTPHandlers: [decoder, gate], upgradeConfiguration: configuration)
            try pipeline.addHandlers(encoder, decoder, gate, upgrade)
            return Value(channel: channel, mode: upgrade.upgradeResultFuture)
        }
    }

    func handle(value: Value, logger: Logger) async {
        switch try? await value.mode.get() {
        case .http(let channel): await handleHTTP(asyncChannel: channel, logger: logger)
        case .socket(let socket, let head):
            guard let route = sockets[head.path],
                let request = try? HTTPRequest(head, secure: tls != nil, splitCookie: false)
            else { return socket.close(for: Problem.malformed("The request cannot be read.")) }
            let call = Call(
                Request(head: request, body: .init(buffer: ByteBuffer())), from: value.channel.remoteAddress,
                services: services)
            await route.serve(call, socket)
        case nil: value.channel.close(promise: nil)
        }
    }
}
