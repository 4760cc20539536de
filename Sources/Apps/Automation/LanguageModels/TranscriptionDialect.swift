import JSONDocuments

/// The fields in which one model takes the hints for a transcription. They are learned from the model's responses.
package struct TranscriptionDialect: Equatable, Sendable {
    /// In characters, for all expected words together.
    private static let hintLimit = 400

    /// Whether the model takes `languages` and `keywords` in place of `language` and `prompt`.
    private var takesLists: Bool
    private var hasSwitched = false
    private var hasLanguage = true
    private var hasWords = true

    /// A model can ignore a field without an error, so the first attempt goes by its name.
    package init(model: String) { takesLists = model.contains("gpt-transcribe") }

    package func fields(model: String, language: String, expected: [String]) -> [(String, String)] {
        var fields = [("model", model)]
        if hasLanguage { fields.append((takesLists ? "languages[]" : "language", language)) }
        guard hasWords else { return fields }
        guard takesLists else {
            let prompt = String(expected.joined(separator: ", ").prefix(Self.hintLimit))
            return fields + (prompt.isEmpty ? [] : [("prompt", prompt)])
        }
        var length = 0
        for words in expected {
            let keyword = words.split { $0.isWhitespace || $0 == "<" || $0 == ">" }.joined(separator: " ")
            length += keyword.count
            if !keyword.isEmpty, length <= Self.hintLimit { fields.append(("keywords[]", keyword)) }
        }
        return fields
    }

    /// Returns the form to try after the model has refused this one, or nil if no other would help. Each result has
    /// given up one more option, so the attempts end.
    package func adapted(to failure: ModelFailure, language: String) -> Self? {
        let text = failure.objection?.lowercased() ?? ""
        var next = self
        if hasWords, text.contains(takesLists ? "keywords" : "prompt") {
            next.hasWords = false
        } else if !hasLanguage || !text.contains("language") {
            return nil
        } else if failure.objectsToValue {
            // A model that does not know the language would take the speech for another, usually English.
            guard language == "en" else { return nil }
            next.hasLanguage = false
        } else if !hasSwitched, text.contains("languages") {
            next.takesLists.toggle()
            next.hasSwitched = true
            next.hasWords = true
        } else {
            next.hasLanguage = false
        }
        return next
    }

    /// Returns the form for the next request. A hint that one request had to leave out may suit another.
    package func learning(from response: JSONValue) -> Self {
        var next = self
        // An Azure deployment can have any name, but only the models that take lists report the languages so.
        let reportsLanguages = response.items(at: "languages").contains { $0["code"]?.text != nil }
        next.takesLists = takesLists || (reportsLanguages && !hasSwitched)
        next.hasLanguage = true
        next.hasWords = true
        return next
    }
}
