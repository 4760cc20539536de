import HTMLText
import NIOPosix

extension SafeHTML {
    static let tooComplex = "is nested too deeply to be read"

    /// Parses on a thread that may block.
    static func read(_ html: String, keepsLayout: Bool) async throws -> SafeHTML? {
        try await NIOThreadPool.singleton.runIfActive { SafeHTML(html, keepsLayout: keepsLayout) }
    }
}
