import Channels

extension IncomingMessage {
    static let unknownContent = "[A kind of message that cannot be shown here]"
}
