import APIClient
import JSONDocuments

/// The applications' revoked rights and opt-outs, in batches that they have encrypted. They travel in the key file.
struct KeptRevocations {
    /// The name under which a restore uploads them.
    static let table = "sealed_revocations"
    static let field = "revocations"

    private(set) var batches: Set<String> = []

    var records: [JSONValue] { batches.sorted().map { .object([Self.field: .text($0)]) } }

    /// Takes a line of the key file or of a node's note, if it is a batch.
    mutating func take(_ line: JSONValue) { if let batch = line[Self.field]?.shown { batches.insert(batch) } }

    /// Replaces the batches by those that the applications have now, which lack the addresses that were erased since.
    /// - Returns: why they cannot be read; nil also if the server is a node.
    mutating func download(from client: APIClient) async throws -> String? {
        var current: Set<String> = []
        var query: String? = ""
        while let next = query {
            let response = try await client.send(
                "GET", "/api/v1/application-revocations\(next)", repeatedBy: ContinuousClock())
            if response.status == 404 { return nil }
            guard response.status == 200 else { return ApplyRun.reasons(response).joined(separator: "; ") }
            let page = try JSONValue(json: response.body)
            if let batch = page["sealed"]?.shown { current.insert(batch) }
            query = page["nextCursor"].map { "?cursor=\(ApplyRun.escaped($0.shown))" }
        }
        // The applications may have lost their database.
        if !current.isEmpty { batches = current }
        return nil
    }
}
