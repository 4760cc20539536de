import AppCore
import Channels
import JSONDocuments

/// An agent's own signature, which replaces that of the mailbox.
struct MailSignature: APIModel {
    static let lengthLimit = 2_000
    static let placeholderList = values(agent: "", mailbox: nil).keys.sorted().map { "{{\($0)}}" }
        .joined(separator: ", ")
    static let rules = [
        "text": FieldRule(.text(0...lengthLimit), note: "Empty for the mailbox's. Placeholders: \(placeholderList).")
    ]

    static let routes = [
        Route(.get, "/mail-signature", "Read your email signature", access: .permission(.useDesktop)) { call, user in
            MailSignature(text: try await ComposerStore(database: call.services.database).signature(of: user.id) ?? "")
        },
        Route(.put, "/mail-signature", "Set your email signature", access: .permission(.useDesktop)) {
            (call: Call, user: Principal, signature: MailSignature) in
            try await ComposerStore(database: call.services.database).setSignature(signature.text, of: user.id)
            return signature
        },
    ]

    let text: String

    func problems() -> [FieldProblem] { Self.problems(of: text, at: "/text") }

    static func problems(of text: String, at pointer: String) -> [FieldProblem] {
        guard let unknown = text.filling(values(agent: "", mailbox: nil)).firstMatch(of: /\{\{[^{}]{0,64}\}\}/) else {
            return []
        }
        return [FieldProblem(pointer, "has the unknown placeholder \(unknown.0); use \(placeholderList)")]
    }

    /// Returns the text below this agent's mail from this mailbox.
    static func filled(
        for agent: String, named name: String, _ mailbox: Mailbox, _ services: Services
    ) async throws -> String? {
        let own = try await ComposerStore(database: services.database).signature(of: agent)
        return (own ?? mailbox.sending.signature)?.filling(values(agent: name, mailbox: mailbox)).nonBlank
    }

    private static func values(agent: String, mailbox: Mailbox?) -> [String: String] {
        [
            "agent.name": agent, "agent.firstName": String(agent.split(separator: " ").first ?? ""),
            "mailbox.name": mailbox?.name ?? "", "mailbox.address": mailbox?.address ?? "",
        ]
    }
}
