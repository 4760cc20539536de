/// The status, type and title of a problem that both servers report.
package struct ProblemKind: Sendable {
    package static let malformed = Self(400, "malformed-request", "The request cannot be read")
    package static let unauthorized = Self(401, "unauthorized", "Credentials are required")
    package static let forbidden = Self(403, "forbidden", "Not allowed")
    package static let notFound = Self(404, "not-found", "Not found")
    package static let conflict = Self(409, "conflict", "The current state does not allow this")
    package static let tooLarge = Self(413, "content-too-large", "The content is too large")
    package static let unsupportedMediaType = Self(415, "unsupported-media-type", "The body has another type")
    package static let invalidFields = Self(422, "invalid-fields", "The content breaks a rule")
    package static let keyReused = Self(422, "idempotency-key-reused", "The key belongs to another request")
    package static let rateLimited = Self(429, "rate-limited", "Too many requests")
    package static let internalError = Self(500, "internal-error", "The request failed")
    package static let notExecuted = Self(503, "not-executed", "The service is not available")
    package static let overloaded = Self(503, "overloaded", "The server is overloaded")
    package static let outcomeUnknown = Self(504, "outcome-unknown", "The outcome is unknown")

    let status: Int
    let type: String
    let title: String

    private init(_ status: Int, _ type: String, _ title: String) {
        self.status = status
        self.type = type
        self.title = title
    }
}
