package import HTTPTypes
package import JSONDocuments
package import Testing

/// A complete response.
package struct Reply: Sendable, CustomStringConvertible {
    let request: String
    package let status: Int
    package let headers: HTTPFields
    let body: [UInt8]

    package var description: String { "\(request): \(status) \(String(decoding: body, as: UTF8.self))" }

    package var json: JSONValue { get throws { body.isEmpty ? .null : try JSONParser.parse(body) } }

    /// Requires an RFC 9457 problem with this status, a title and a detail, and returns the detail.
    /// - Parameter type: the end of the problem's type.
    @discardableResult
    package func refused(
        _ expected: Int, _ type: String = "", at place: SourceLocation = #_sourceLocation
    ) throws -> String {
        try #require(status == expected, "\(self)", sourceLocation: place)
        #expect(headers[.contentType]?.hasPrefix("application/problem+json") == true, "\(self)", sourceLocation: place)
        let problem = try json
        let detail = problem.string(at: "detail") ?? ""
        #expect(problem.int(at: "status") == expected, "\(self)", sourceLocation: place)
        #expect(problem.string(at: "title")?.isEmpty == false && !detail.isEmpty, "\(self)", sourceLocation: place)
        #expect(problem.string(at: "type")?.hasSuffix(type) == true, "\(self)", sourceLocation: place)
        return detail
    }

    /// Requires a 422, and returns the fields that it objects to, sorted.
    package func pointers(at place: SourceLocation = #_sourceLocation) throws -> [String] {
        try refused(422, at: place)
        return try json.items(at: "errors").compactMap { $0.string(at: "pointer") }.sorted()
    }

    /// Repeats a request until it gets a 429 with `Retry-After`. Returns how many got `status` before that.
    package static func countUntilLimited(
        status: Int, atMost limit: Int, at place: SourceLocation = #_sourceLocation, _ send: () async throws -> Reply
    ) async throws -> Int {
        for count in 0..<limit {
            let reply = try await send()
            guard reply.status != status else { continue }
            try reply.refused(429, "rate-limited", at: place)
            #expect(reply.headers[.retryAfter].flatMap { Int($0) } ?? 0 >= 1, sourceLocation: place)
            return count
        }
        Issue.record("\(limit) requests were not rate-limited", sourceLocation: place)
        return limit
    }
}
