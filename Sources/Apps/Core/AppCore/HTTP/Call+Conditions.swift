import HTTPServing
import Hummingbird

/// `If-Match` and `If-None-Match`. Both compare weakly, because a proxy that compresses responses makes their tags
/// weak.
extension Call {
    /// Applies the conditions to a change.
    /// - Parameter tag: the resource's current entity tag; nil if it does not exist.
    package func checkPreconditions(tag: String?) throws {
        if let tag, try Self.tags(request.headers[.ifNoneMatch])?.matchesWeakly(tag) == true {
            throw Self.failed("This id is already in use. Nothing changed.")
        }
        try checkIfMatch(tag: tag)
    }

    /// Returns 304 in place of the response to a GET if the client's copy is current.
    func applyingReadConditions(to response: Response) throws -> Response {
        guard let tag = responseHeaders[.eTag] else { return response }
        try checkIfMatch(tag: tag)
        let isCurrent = try tagCoversBody && Self.tags(request.headers[.ifNoneMatch])?.matchesWeakly(tag) == true
        return isCurrent ? Response(status: .notModified) : response
    }

    private func checkIfMatch(tag: String?) throws {
        guard let expected = try Self.tags(request.headers[.ifMatch]) else { return }
        guard let tag, expected.matchesWeakly(tag) else {
            throw Self.failed("It was changed or deleted after you read it. Nothing changed. Load it again.")
        }
    }

    private static func tags(_ header: String?) throws -> EntityTags? {
        guard let header else { return nil }
        guard let tags = EntityTags(header) else {
            throw Problem.malformed("If-Match and If-None-Match take *, or entity tags in quotes.")
        }
        return tags
    }

    private static func failed(_ detail: String) -> Problem {
        Problem(412, "precondition-failed", "A precondition failed", detail)
    }
}
