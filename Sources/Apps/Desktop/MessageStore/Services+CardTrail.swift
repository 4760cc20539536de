import AppCore
import CardNumbers

extension Services {
    /// Masks a text that follows others of the same author, so that a card's code or second half is hidden too.
    /// - Parameter earlier: returns at most this many of them, newest first. It is not called for an ordinary text.
    package func masked(_ text: String, following earlier: (Int) async throws -> [String]) async throws -> String {
        let trail = try await CardTrail(before: text, reading: earlier)
        return try await masked(text) { $0.text($1, after: trail) }
    }
}

extension CardTrail {
    /// Reads the author's earlier texts only if they could change how this one is masked.
    package init(before text: String, reading earlier: (Int) async throws -> [String]) async throws {
        self.init(after: CardMask().dependsOnEarlier(text) ? try await earlier(Self.messageLimit) : [])
    }
}
