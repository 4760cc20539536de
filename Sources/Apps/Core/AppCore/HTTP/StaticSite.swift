import HTTPServing
import HTTPTypes
import Hummingbird

/// Serves the web app, the manual, the widget's script and the demo shop from the web directory.
struct StaticSite: Sendable {
    private static let contentSecurityPolicy =
        "default-src 'self'; img-src 'self' blob: data:; media-src 'self' blob: data:; object-src 'none'; "
        + "base-uri 'none'; form-action 'self'; frame-ancestors "
    /// The types that the build also writes compressed, as `NAME.gz`.
    private static let compressedTypes = [
        "js": "text/javascript; charset=utf-8", "css": "text/css; charset=utf-8", "html": "text/html; charset=utf-8",
        "svg": "image/svg+xml", "ttf": "font/ttf", "webmanifest": "application/manifest+json",
        "json": "application/json", "md": "text/markdown; charset=utf-8",
    ]
    private static let rootFiles: Set = [
        "/widget.js", "/cobrowse.js", "/tracking.js", "/offers.js", "/favicon.ico", "/manifest.webmanifest",
        "/service-worker.js",
    ]

    private let files: FileMiddleware<AppContext, LocalFileSystem>?
    private let servesDemo: Bool
    private let frameAncestors: @Sendable (String) async throws -> [String]

    init(_ settings: Settings.Web?, frameAncestors: @escaping @Sendable (String) async throws -> [String]) {
        self.frameAncestors = frameAncestors
        files = settings.map { FileMiddleware($0.directory) }
        servesDemo = settings?.demo ?? false
    }

    func respond(to request: Request, context: AppContext) async throws -> Response {
        let missing = Problem.notFound("such page or file")
        guard let path = file(for: request.uri.path) else { throw missing }
        let type = path.split(separator: ".").last.flatMap { Self.compressedTypes[String($0)] }
        var found: Response?
        if type != nil, ResponseCompression.isAccepted(by: request.head) {
            found = await read(path + ".gz", request, context)
            found?.headers[.contentEncoding] = "gzip"
        }
        if found == nil { found = await read(path, request, context) }
        guard var response = found else { throw missing }
        if let type { response.headers[.contentType] = type }
        response.headers[.vary] = "Accept-Encoding"
        response.headers[.acceptRanges] = nil
        // Only with this header can another origin import a script, or see its errors.
        if path == "/widget.js" || path == "/cobrowse.js" || path.hasPrefix("/assets/widget-") {
            response.headers[.accessControlAllowOrigin] = "*"
        }
        // The app's bundles have a hash of their content in their names.
        response.headers[.cacheControl] = path.hasPrefix("/assets/app-") ? "max-age=31536000, immutable" : "no-cache"
        let parents = try await frameAncestors(request.uri.path).joined(separator: " ")
        response.headers[.contentSecurityPolicy] = Self.contentSecurityPolicy + (parents.isEmpty ? "'none'" : parents)
        response.headers[.named("Referrer-Policy")] = "same-origin"
        return response
    }

    /// Every path that names no file is a view of the web app.
    private func file(for path: String) -> String? {
        if path == "/widget-test" { return "/widget-test.html" }
        if path == "/demo/crm" { return servesDemo ? "/crm.html" : nil }
        if path == "/demo/mail" { return servesDemo ? "/mail.html" : nil }
        if path == "/demo" || path.hasPrefix("/demo/") { return servesDemo ? "/demo.html" : nil }
        if path.hasPrefix("/assets/") || Self.rootFiles.contains(path) { return path }
        return path.hasPrefix("/api/") ? nil : "/index.html"
    }

    private func read(_ path: String, _ request: Request, _ context: AppContext) async -> Response? {
        var head = request.head
        head.path = path
        head.method = .get
        // The files are small, and a client cannot decode a part of a compressed one.
        head.headerFields[.range] = nil
        return try? await files?.handle(Request(head: head, body: request.body), context: context) { _, _ in
            throw HTTPError(.notFound)
        }
    }
}
