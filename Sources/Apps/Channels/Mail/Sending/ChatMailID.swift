import AppCore
import Channels

/// The Message-ID of a mail about a chat. It names the chat, and is signed for the recipient's address, so that only
/// the recipient's answer continues the chat.
enum ChatMailID {
    /// The ids of a mail's references that are checked: the newest ones.
    private static let referenceLimit = 50

    /// Returns the part before the `@`.
    static func make(_ id: String, chat: String, to address: String, _ services: Services) throws -> String {
        "chat.\(id.digest.prefix(12)).\(chat).\(try signature(chat, address, services))"
    }

    /// Returns the chat of the newest of these ids that was made for this address.
    static func chat(among references: [String], from address: String, _ services: Services) throws -> String? {
        for reference in references.suffix(referenceLimit).reversed() {
            let parts = reference.prefix { $0 != "@" }.split(separator: ".").map(String.init)
            guard parts.count >= 4, parts[0] == "chat", let presented = parts.last else { continue }
            let chat = parts.dropFirst(2).dropLast().joined(separator: ".")
            if presented.equalsInConstantTime(try signature(chat, address, services)) { return chat }
        }
        return nil
    }

    private static func signature(_ chat: String, _ address: String, _ services: Services) throws -> String {
        String(try services.signer.sign([chat, address.lowercased()], for: "chat mail").digest.prefix(24))
    }
}
