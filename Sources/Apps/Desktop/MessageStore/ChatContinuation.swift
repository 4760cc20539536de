import AppCore
import TandemSDK

/// Takes a customer's answer to a mail about a chat. The web chat provides it.
package protocol ChatContinuation: SendableMetatype {
    /// Posts the customer's message to the chat's thread, once for each key. Returns false if the chat is over.
    static func post(_ message: NewMessage, key: String, after chat: String, _ services: Services) async throws -> Bool
}

extension Services {
    package var chatContinuation: (any ChatContinuation.Type)? { providers(of: (any ChatContinuation.Type).self).first }
}
