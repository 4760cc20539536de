package import HTTPTypes

/// Reports a temporary failure to an `EventSource`, which reconnects after a stream ends but never after an error
/// status.
package enum EventSourceRetry {
    package static let contentType = "text/event-stream"

    /// Returns a stream to send with 200 in place of the error, or nil if the client should get the error.
    package static func stream(for request: HTTPRequest, status: Int, retryAfter: String?) -> String? {
        // Tandem's own clients, released ones included, need the status to move to another node.
        guard [429, 503, 504].contains(status), request.headerFields[.accept] == contentType,
            request.headerFields[.userAgent]?.hasPrefix("tandem-client/") != true
        else { return nil }
        let seconds = retryAfter.flatMap { UInt16($0) } ?? 1
        return "retry: \(Int(seconds) * 1_000)\n: unavailable, status \(status)\n\n"
    }
}
