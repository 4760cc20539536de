/// Asterisk's end of a new channel whose audio flows over RTP or a WebSocket.
struct ExternalMedia<Variables: Decodable & Sendable>: Decodable, Sendable {
    let channelvars: Variables
}

struct RTPVariables: Decodable {
    private enum CodingKeys: String, CodingKey {
        case address = "UNICASTRTP_LOCAL_ADDRESS"
        case port = "UNICASTRTP_LOCAL_PORT"
    }

    let address: String?
    let port: String
}

struct WebSocketVariables: Decodable {
    private enum CodingKeys: String, CodingKey {
        case connection = "MEDIA_WEBSOCKET_CONNECTION_ID"
    }

    let connection: String
}
