import APIClient
import JSONDocuments

/// The cluster's redactions. They travel in the key file, so that a restore can repeat those after its backup.
///
/// Entries never expire, because an old backup can have a conversation that the cluster has since deleted.
struct KeptRedactions {
    static let field = "redaction"

    /// The backup's records, by their ids and contents.
    private var entries: [String: JSONValue] = [:]

    /// The records to restore after all others.
    var restoredRecords: [JSONValue] { entries.sorted { $0.key < $1.key }.map(\.value) }
    /// The lines of the key file. Earlier releases ignore them.
    var records: [JSONValue] { restoredRecords.map { .object([Self.field: $0]) } }

    /// Takes a line of the key file, if it is a redaction.
    mutating func take(_ line: JSONValue) { if let record = line[Self.field] { add(record) } }

    /// Adds those that the cluster has now.
    mutating func download(from client: APIClient) async throws {
        var query: String? = ""
        while let current = query {
            let response = try await client.send(
                "GET", "/api/v1/cluster/backups/redactions\(current)", repeatedBy: ContinuousClock())
            // Earlier releases cannot redact.
            if response.status == 404 { return }
            guard response.status == 200 else {
                let reasons = ApplyRun.reasons(response).joined(separator: "; ")
                throw CommandFailure(.failed, "The redactions cannot be read: \(reasons)")
            }
            let page = try JSONValue(json: response.body)
            for record in page["items"]?.list ?? [] { add(record) }
            query = page["nextCursor"].map { "?cursor=\(ApplyRun.escaped($0.shown))" }
        }
    }

    mutating func add(_ record: JSONValue) {
        entries["\(record["id"]?.shown ?? "") \(record["content"]?.shown ?? "")"] = record
    }
}
