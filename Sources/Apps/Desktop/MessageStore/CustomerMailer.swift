import AppCore

/// Sends a plain mail to a customer, outside any mail conversation. The mail feature provides it.
package protocol CustomerMailer: SendableMetatype {
    static func canSend(from mailbox: String, _ services: Services) async throws -> Bool
    /// Returns the reason if the mail is refused for good, and throws if a later attempt may succeed.
    /// - Parameters:
    ///   - id: makes the Message-ID, by which mail programs recognise a repetition.
    ///   - chat: the conversation that the recipient's answer continues, through ``ChatContinuation``.
    static func send(
        _ text: String, subject: String, to address: String, from mailbox: String, id: String, chat: String?,
        _ services: Services
    ) async throws -> String?
}

extension Services {
    package var customerMailer: (any CustomerMailer.Type)? { providers(of: (any CustomerMailer.Type).self).first }
}
