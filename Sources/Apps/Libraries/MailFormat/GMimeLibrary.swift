import CGMime

enum GMimeLibrary {
    private static let started: Void = g_mime_init()

    /// Initializes GMime, once.
    static func start() { started }

    /// Copies and frees a string that GMime has allocated.
    static func take(_ text: UnsafeMutablePointer<CChar>?) -> String? {
        defer { g_free(text) }
        return text.map { String(cString: $0) }
    }
}
