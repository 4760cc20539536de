import JSONDocuments

/// The fewest tokens that any model needs for a prompt.
///
/// Ollama drops the start of a prompt that exceeds its window, with the rules, and responds as usual. Only the number
/// of tokens that it reports shows the loss: half of the window.
package struct PromptSize {
    /// The tokens that hold the longest prompt, a summary's, in any language that is written with spaces.
    private static let neededWindow = 32_768
    /// No window is that small. Lower numbers come from servers that count nothing, or nothing that they have cached.
    private static let leastCount = 1_000
    /// For Thai, Japanese and Chinese, which have no spaces between words.
    private static let unspacedScripts: [ClosedRange<UInt32>] = [0x0E00...0x0E7F, 0x3040...0x30FF, 0x3400...0x9FFF]
    private static let tokensPerUnspacedCharacter = 0.35

    private let leastTokens: Int

    package init(_ prompt: String) {
        let unspaced = prompt.unicodeScalars.count { each in Self.unspacedScripts.contains { $0.contains(each.value) } }
        let words = prompt.utf8.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\n") }.count
        leastTokens = max(words, Int(Double(unspaced) * Self.tokensPerUnspacedCharacter))
    }

    /// - Throws: ``ModelFailure`` if the chat completion is about a part of the prompt.
    package func requireRead(by response: JSONValue) throws {
        guard let read = response.int(at: "usage", "prompt_tokens"), read >= Self.leastCount, read < leastTokens else {
            return
        }
        throw ModelFailure(
            .item,
            "The server has cut a prompt of at least \(leastTokens) tokens to \(read). Raise its context window to "
                + "\(Self.neededWindow) tokens; in Ollama, with OLLAMA_CONTEXT_LENGTH.")
    }
}
