import AppCore

/// One text of a conversation.
package struct Passage: Codable, Sendable {
    package enum Kind: String, Choice {
        case customer, thirdParty, agent, system, note, summary, subject, reference

        /// Among equal matches, a snippet shows the passage with the highest.
        var preference: Int {
            switch self {
            case .customer, .thirdParty, .agent: 3
            case .note, .summary: 2
            case .system: 1
            case .subject, .reference: 0
            }
        }
    }

    let kind: Kind
    let text: String

    package init(kind: Kind, text: String) {
        self.kind = kind
        self.text = text
    }
}
