import JSONDocuments
import Testing

extension TestClient {
    /// Sends a request such as `PUT /skills/a` below `/api/v1`, and returns the body if the response has this status.
    @discardableResult
    func expect(
        _ status: Int, _ request: String, _ body: JSONValue? = nil, key: String? = nil
    ) async throws -> JSONValue {
        let parts = request.split(separator: " ")
        let headers = key.map { [("Idempotency-Key", $0)] } ?? []
        let response = try await send(String(parts[0]), "/api/v1\(parts[1])", body?.encoded, headers: headers)
        try #require(response.status == status, "\(request): \(response)")
        return response.bytes.isEmpty ? .null : try response.body
    }
}
