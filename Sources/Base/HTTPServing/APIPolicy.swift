package import HTTPTypes

/// The operator's rules for clients: which sites may call the API from a browser, and how often a client may call it.
package struct APIPolicy: Sendable, Equatable {
    package static let originLimit = 100
    package static let rates = 0...1_000_000
    package static let bursts = 1...10_000_000
    package static let capacities = 0...1_000_000
    package static let originRule = "must be * or an origin such as https://crm.example.com, without a path"

    /// Origins, or `*` for all.
    package var allowedOrigins: [String] = []
    /// 0 turns the limit off.
    package var requestsPerSecond = 10_000
    package var burst = 50_000
    /// The capacity of the ``AdmissionPolicy``.
    package var concurrentRequests = 1_024

    package init() {}

    /// Returns a configured origin as browsers send it, or nil if it is not one.
    package static func origin(_ text: String) -> String? {
        if text == "*" { return text }
        let form = #/(https?)://([a-z0-9._-]{1,253}|\[[0-9a-f:.]{2,45}\])(:[0-9]{1,5})?/?/#
        guard let (_, scheme, host, port) = text.lowercased().wholeMatch(of: form)?.output else { return nil }
        let isDefaultPort = port == (scheme == "https" ? ":443" : ":80")
        return "\(scheme)://\(host)\(isDefaultPort ? "" : port ?? "")"
    }

    package func allowsOrigin(of request: HTTPRequest) -> Bool {
        request.headerFields[.origin].map { allowedOrigins.contains($0) || allowedOrigins.contains("*") } ?? false
    }

    /// Adds the CORS headers to a response. They never allow cookies, so another site always needs a token of its own.
    package func addCORSHeaders(for request: HTTPRequest, to response: inout HTTPFields) {
        guard !allowedOrigins.isEmpty, response[.accessControlAllowOrigin] == nil else { return }
        response.append(HTTPField(name: .vary, value: "Origin"))
        guard allowsOrigin(of: request) else { return }
        response[.accessControlAllowOrigin] = request.headerFields[.origin]
        if request.isPreflight {
            response[.accessControlAllowMethods] = "GET, HEAD, POST, PUT, PATCH, DELETE"
            response[.accessControlAllowHeaders] = request.headerFields[.accessControlRequestHeaders]
            response[.accessControlMaxAge] = "7200"
        } else {
            response[.accessControlExposeHeaders] =
                "ETag, Location, Retry-After, Tandem-Position, traceparent, WWW-Authenticate"
        }
    }
}

extension HTTPRequest {
    package var isPreflight: Bool {
        method == .options && headerFields.contains(.origin) && headerFields.contains(.accessControlRequestMethod)
    }
}
