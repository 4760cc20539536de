package import Primitives

extension Transcript {
    /// Whether the message's whole text is redacted.
    public func isRedacted(_ number: UInt64) -> Bool {
        redactions.contains { $0.part == .message(number) || $0.part == .text(number) }
    }

    /// Whether the archive can have copies of the messages under keys that are gone.
    public var hasOldCopies: Bool { redactions.contains { $0.part.number != nil } }

    func withoutRedactedParts(_ message: PostedMessage) -> PostedMessage {
        guard !redactions.isEmpty else { return message }
        let isWhole = isRedacted(message.number)
        // A span must not change the placeholder.
        let parts = redactions.map(\.part).filter { part in
            guard part.number == message.number else { return false }
            return if case .span = part { !isWhole } else { true }
        }
        return PostedMessage(message.number, at: message.time, parts.reduce(message.content) { $0.without($1) })
    }

    /// Returns the message under the new key, or nil if no copy is in progress.
    package func resealed(_ message: PostedMessage, by sealer: any Sealer) -> Archived? {
        resealing.map { Archived(at: message.time, sealer.seal(withoutRedactedParts(message).encoded, with: $0.key)) }
    }

    package mutating func apply(_ event: RedactionEvent) {
        switch event {
        case .added(let redaction, let key):
            redactions.append(redaction)
            guard let key else { return }
            resealing = Resealing(key: key, progress: .init(round: UInt32(redactions.count), lowest: count + 1))
        case .copied(let number): resealing?.progress.lowest = number
        case .finished:
            key = resealing?.key ?? key
            resealing = nil
        }
    }
}
