import Foundation
import JSONDocuments
import TandemSDK

extension TandemClient {
    /// Reads from a path below the API's base, or posts to it under an idempotency key, by default a random one.
    package func json(_ path: String, posting body: JSONValue? = nil, key: String? = nil) async throws -> JSONValue {
        let response = try await send(
            body == nil ? "GET" : "POST", "\(Self.basePath)/\(path)", body: body?.encoded,
            headers: body == nil ? [] : [("Idempotency-Key", key ?? UUID().uuidString)])
        guard response.status < 300 else { throw TandemError(response) }
        return try JSONParser.parse(response.body, valueLimit: response.body.count)
    }
}
