import APIClient
import Foundation
import JSONDocuments

/// The applications' keyed hashes of erased addresses. They travel in the key file, which is newer than any backup.
struct ErasureDigests {
    /// The name under which a restore uploads them.
    static let table = "erasure_digests"
    private static let field = "erasureDigest"
    private static let timeField = "erasuresKnownAt"
    private static let participant = "tandem-apps"
    private static let batchSize = 10_000

    private var entries: Set<String> = []
    /// The cluster's time before the last complete download. Earlier releases wrote none.
    var knownAt: String?

    var records: [JSONValue] {
        let time: [JSONValue] = knownAt.map { [.object([Self.timeField: .text($0)])] } ?? []
        return entries.sorted().map { JSONValue.object([Self.field: .text($0)]) } + time
    }

    var coverage: String {
        "The key file covers the erasures that had finished by \(knownAt ?? "the time when it was written")."
    }

    /// The contents to upload.
    var batches: [String] {
        let all = entries.sorted()
        return stride(from: 0, to: all.count, by: Self.batchSize).map {
            all[$0...].prefix(Self.batchSize).joined(separator: " ")
        }
    }

    /// Takes a record of the key file, if it is a hash or their time.
    mutating func take(_ record: JSONValue) {
        if let entry = record[Self.field]?.shown { entries.insert(entry) }
        if let time = record[Self.timeField]?.shown { knownAt = time }
    }

    /// Adds the hashes that the applications have now.
    /// - Returns: why they cannot be read; nil also if the cluster has no applications.
    mutating func download(from client: APIClient) async throws -> String? {
        var query: String? = ""
        while let current = query {
            let response = try await client.send(
                "GET", "/api/v1/application-erasures?limit=500\(current)", repeatedBy: ContinuousClock())
            if response.status == 404 {
                return try await Self.hasApplications(client) ? "--server is not an address of the applications" : nil
            }
            guard response.status == 200 else { return ApplyRun.reasons(response).joined(separator: "; ") }
            let page = try JSONValue(json: response.body)
            entries.formUnion((page["items"]?.list ?? []).compactMap { $0["id"]?.shown })
            query = page["nextCursor"].map { "&cursor=\(ApplyRun.escaped($0.shown))" }
        }
        return nil
    }

    private static func hasApplications(_ client: APIClient) async throws -> Bool {
        let response = try await client.send("GET", "/api/v1/erasure-participants", repeatedBy: ContinuousClock())
        // The release of format 23 has no participants.
        guard response.status != 404 else { return false }
        let participants = try JSONValue(json: response.body)["items"]?.list
        return participants?.contains { $0["id"]?.shown == participant } ?? true
    }
}
