import AppCore
import HTMLText

extension SafeHTML {
    static let tooComplex = "is too complex to be read, or has more than \(depthLimit) elements inside each other"

    /// Parses on a thread that may block.
    static func read(_ html: String, keepsLayout: Bool) async throws -> SafeHTML? {
        try await FileWork.forSize(html.utf8.count).run { SafeHTML(html, keepsLayout: keepsLayout) }
    }
}
