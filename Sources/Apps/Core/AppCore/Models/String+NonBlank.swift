import Foundation

extension String {
    /// The text without surrounding white space, or nil if nothing remains.
    package var nonBlank: String? {
        let text = trimmingCharacters(in: .whitespacesAndNewlines)
        return text.isEmpty ? nil : text
    }
}
