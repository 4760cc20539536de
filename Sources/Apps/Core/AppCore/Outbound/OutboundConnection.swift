import CCurl

/// An HTTP connection to one origin. ``OutboundClient`` gives it to one request at a time.
struct OutboundConnection: Sendable {
    /// Further headers of a response are ignored.
    private static let headerLimit = 100

    let origin: String
    let pool: String
    private let session: CurlSession
    private var handle: UnsafeMutableRawPointer { session.handle }

    init(origin: String, pool: String, policy: AddressPolicy) throws {
        self.origin = origin
        self.pool = pool
        session = try CurlSession(protocols: "http,https", policy: policy)
    }

    func send(_ request: OutboundClient.Request, within timeout: Duration) async throws -> OutboundClient.Response {
        try await session.run { try perform(request, timeout) }
    }

    private func perform(_ request: OutboundClient.Request, _ timeout: Duration) throws -> OutboundClient.Response {
        var fields: UnsafeMutablePointer<curl_slist>?
        for (name, value) in request.headers { fields = curl_slist_append(fields, "\(name): \(value)") }
        defer { curl_slist_free_all(fields) }
        curl_set_pointer(handle, CURLOPT_HTTPHEADER, fields)
        curl_set_text(handle, CURLOPT_URL, request.url)
        curl_set_text(handle, CURLOPT_CUSTOMREQUEST, request.method)
        let isPlainHTTP2 = request.needsHTTP2 && origin.hasPrefix("http:")
        let version = isPlainHTTP2 ? CURL_HTTP_VERSION_2_PRIOR_KNOWLEDGE : CURL_HTTP_VERSION_2TLS
        curl_set_number(handle, CURLOPT_HTTP_VERSION, Int(version))
        // libcurl 7.88 fails the second request on an HTTP/2 connection without TLS.
        let isReused = request.isSafeToRepeat && !isPlainHTTP2
        curl_set_number(handle, CURLOPT_FRESH_CONNECT, isReused ? 0 : 1)
        curl_set_number(handle, CURLOPT_FORBID_REUSE, isReused ? 0 : 1)
        sign(with: request)
        if let body = request.body {
            curl_set_number(handle, CURLOPT_POSTFIELDSIZE, body.count)
            curl_set_pointer(handle, CURLOPT_COPYPOSTFIELDS, body)
        } else {
            curl_set_number(handle, CURLOPT_HTTPGET, 1)
        }
        let transfer = try session.perform(within: timeout, responseLimit: request.responseLimit)
        guard transfer.code == CURLE_OK || transfer.code == CURLE_WRITE_ERROR else {
            throw OutboundClient.Failure(
                description: transfer.failure, isTimeout: transfer.code == CURLE_OPERATION_TIMEDOUT,
                wasSent: curl_request_size(handle) > 0)
        }
        return .init(
            status: curl_response_status(handle), headers: responseHeaders(), body: transfer.body,
            isTruncated: transfer.code != CURLE_OK, retryAfter: curl_retry_after(handle))
    }

    /// Also clears the key of an earlier request on this handle.
    private func sign(with request: OutboundClient.Request) {
        let key = request.awsKey
        let scope: String? = key.map { "aws:amz:\($0.region):\($0.service)" }
        curl_set_text(handle, CURLOPT_AWS_SIGV4, scope)
        curl_set_text(handle, CURLOPT_USERNAME, key?.id)
        curl_set_text(handle, CURLOPT_PASSWORD, key?.secret)
    }

    private func responseHeaders() -> [String: String] {
        var headers: [String: String] = [:]
        var header: UnsafeMutablePointer<curl_header>?
        for _ in 0..<Self.headerLimit {
            header = curl_easy_nextheader(handle, UInt32(CURLH_HEADER), -1, header)
            guard let field = header?.pointee else { break }
            headers[String(cString: field.name).lowercased()] = String(cString: field.value)
        }
        return headers
    }
}
