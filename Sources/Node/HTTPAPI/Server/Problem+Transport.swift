import HTTPServing

/// Refusals that do not depend on the route.
extension Problem {
    static let originNotAllowed = Problem(
        403, "origin-not-allowed", "The origin is not allowed", "The Origin is not listed in api.allowedOrigins.")

    static func rateLimited(retryAfter seconds: Int) -> Problem {
        var problem = Problem(
            .rateLimited, "This client has exceeded its rate limit. Nothing changed. Try again in \(seconds) s.")
        problem.headers = [("Retry-After", "\(seconds)")]
        return problem
    }

    init(_ refusal: AdmissionGate.Refusal) {
        self.init(.overloaded, refusal.detail)
        headers = [("Retry-After", "\(refusal.retryAfterSeconds)")]
    }

    init(_ failure: BodyReader.Failure, limit: Int) {
        switch failure {
        case .tooLarge: self = .tooLarge(limit)
        case .invalidGzip: self = .malformed("The body is not valid gzip data")
        case .unsupportedCoding:
            self = .unsupportedMediaType("The only supported Content-Encoding is gzip", send: "plain or gzipped text")
            headers = [("Accept-Encoding", "gzip")]
        }
    }
}
