import Foundation
import HTTPServing
import HTTPTypes
import Hummingbird
import JSONDocuments
import NIOCore

/// One request in progress, with the headers to add to its response.
package final class Call {
    /// The most bytes of a JSON body.
    package static let jsonLimit = 256 << 10
    private static let slowBody = TimeAmount.seconds(1)

    package let services: Services
    package let request: Request
    /// The client's network address, behind any trusted proxy; for IPv6 its /64 network.
    package let client: String
    package var responseHeaders = HTTPFields()
    /// Replaces the route's usual status.
    package var status: Int?
    /// Set by a GET whose `ETag` changes whenever its body does, to allow a 304.
    package var tagCoversBody = false
    /// A response that may hold secrets is never compressed. If nil, the request's method and path decide.
    package var mayReturnSecrets: Bool?
    var pathParameters: [String: String] = [:]
    /// The query parameters that the route declares, after validation.
    package private(set) var query: [String: String] = [:]
    var pass: AdmissionGate.Pass?
    /// Covers the part of the body that has been read. Nil unless the request is recorded.
    var bodyChecksum: BodyChecksum?
    let channel: any Channel
    private var isCounted = false

    init(_ request: Request, on channel: any Channel, services: Services) {
        self.channel = channel
        self.request = request
        self.services = services
        client = ClientAddress.resolve(
            peer: channel.remoteAddress?.ipAddress ?? "unknown", forwardedFor: request.headers[values: .forwardedFor],
            trustedProxies: services.settings.trustedProxies)
    }

    package subscript(parameter: String) -> String { pathParameters[parameter] ?? "" }

    /// The size of a page; see ``Route/paging``.
    package var limit: Int { query["limit"].flatMap { Int($0) } ?? 50 }

    /// Returns the number below which the next page starts, in a list that is ordered by falling number.
    package func descendingCursor() throws -> Int {
        guard let before = Int(query["cursor"] ?? "\(Int.max)") else {
            throw Problem.malformed("The cursor is not one that this list returned.")
        }
        return before
    }

    /// Returns the number after which the next page starts.
    package func ascendingCursor() throws -> Int { query["cursor"] == nil ? 0 : try descendingCursor() }

    /// Whether `origin` is this server's own, by its public URL or by the host that the request names.
    package func isOwn(origin: String) -> Bool {
        let host = request.head.authority ?? ""
        return [services.settings.publicUrl, "https://\(host)", isSecure ? nil : "http://\(host)"].contains(origin)
    }

    /// Whether browsers reach this server by HTTPS, by its public URL or by a trusted proxy's statement.
    package var isSecure: Bool {
        services.settings.baseURL.hasPrefix("https:") || proxyHeader("X-Forwarded-Proto") == "https"
    }

    /// Counts the request, once, against the rate limit of its user, or of its address if it has none.
    func applyRateLimit(for user: Principal? = nil) throws {
        guard !isCounted else { return }
        isCounted = true
        if let wait = services.limiter.take(user.map { .subject($0.id) } ?? .address(client)) {
            throw Problem.rateLimited("requests from this client", retryAfter: wait)
        }
    }

    /// Reads the whole body, and decompresses it if it is gzipped.
    package func bytes(limit: Int) async throws -> [UInt8] {
        let timer = watchForSlowBody()
        defer { timer?.cancel() }
        do {
            let body = try await BodyReader.read(request.body, headers: request.headers, limit: limit, on: channel)
            bodyChecksum?.add(body)
            return body
        } catch let failure as BodyReader.Failure {
            throw Problem(failure, limit: limit)
        }
    }

    /// Passes on an uncompressed body as it arrives.
    package func readPieces(limit: Int, _ receive: ([UInt8]) async throws -> Void) async throws {
        guard request.headers[.contentEncoding] == nil else {
            throw Problem(415, "unsupported-media-type", "The body is compressed", "Send this body uncompressed.")
        }
        let timer = watchForSlowBody()
        defer { timer?.cancel() }
        var remaining = limit
        do { try BodyReader.begin(headers: request.headers, limit: limit, on: channel) } catch {
            throw Problem(error, limit: limit)
        }
        for try await piece in request.body {
            remaining -= piece.readableBytes
            guard remaining >= 0 else { throw Problem(.tooLarge, limit: limit) }
            let bytes = Array(buffer: piece)
            bodyChecksum?.add(bytes)
            try await receive(bytes)
        }
    }

    /// Stops counting the request as load if its client is slow, so that stalled uploads cannot keep new work out.
    private func watchForSlowBody() -> Scheduled<Void>? {
        guard let pass, request.headers.contains(.contentLength) || request.headers.contains(.transferEncoding) else {
            return nil
        }
        return channel.eventLoop.scheduleTask(in: Self.slowBody) { pass.end() }
    }

    package func json(limit: Int = jsonLimit) async throws -> JSONValue {
        let type = request.headers[.contentType]?.prefix { $0 != ";" }.trimmingCharacters(in: .whitespaces)
        guard type?.lowercased() == "application/json" else {
            throw Problem(415, "unsupported-media-type", "The body has another type", "Send application/json in UTF-8.")
        }
        let body = try await bytes(limit: limit)
        do {
            return try JSONParser.parse(body, valueLimit: JSONParser.valueLimit(forBytes: limit))
        } catch {
            throw Problem(400, "malformed-json", "The body is not valid JSON", "The body is not valid JSON: \(error).")
        }
    }

    /// Checks the query against the route's parameters.
    func readQuery(_ fields: [Schema.Field]) throws {
        for pair in (request.uri.query ?? "").split(separator: "&") {
            let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard let field = fields.first(where: { $0.name == sides[0] }) else {
                throw Problem.malformed("The query parameter '\(sides[0].prefix(64))' is unknown.")
            }
            let raw = sides.count == 2 ? sides[1].replacing("+", with: " ") : ""
            guard let text = raw.removingPercentEncoding, !text.utf8.contains(0) else {
                throw Problem.malformed("The query parameter '\(field.name)' is not valid text.")
            }
            var value = JSONValue.text(text)
            if case .integer = field.schema, let number = Int64(text) { value = .integer(number) }
            if let problem = field.schema.problems(of: value).first {
                throw Problem.malformed("The query parameter '\(field.name)' \(problem.detail).")
            }
            query[field.name] = text
        }
        if let missing = fields.first(where: { $0.isRequired && query[$0.name] == nil }) {
            throw Problem.malformed("The query parameter '\(missing.name)' is required.")
        }
    }
}

extension HTTPField.Name {
    static let forwardedFor = named("X-Forwarded-For")

    /// A name that is written in the source, and so is known to be valid.
    package static func named(_ name: StaticString) -> Self {
        guard let valid = Self(name.description) else { preconditionFailure("\(name) is no header name") }
        return valid
    }
}
