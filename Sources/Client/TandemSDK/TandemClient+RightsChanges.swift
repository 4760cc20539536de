public import Foundation

/// Changes of rights that an instance of `tandem-apps` has encrypted for the others.
public struct RightsChange: Decodable, Sendable {
    public let time: Date
    public let sealed: String
}

extension TandemClient {
    /// Appends to the trail of changed rights. Only `tandem-apps` may.
    public func recordRightsChange(sealed: String) async throws {
        try await post(["cluster", "rights-changes"], ["sealed": sealed], as: Empty.self)
    }

    /// Returns a page of that trail, newest first. Only `tandem-apps` may read it.
    public func rightsChanges(from: Date?, after cursor: String?) async throws -> Page<RightsChange> {
        try await get(
            ["cluster", "rights-changes"], query: ["from": from.map(TandemJSON.text), "cursor": cursor, "limit": "100"])
    }

    /// Appends to the trail of the decisions that a restore must repeat. Only `tandem-apps` may.
    public func recordRevocations(sealed: String) async throws {
        try await post(["cluster", "revocations"], ["sealed": sealed], as: Empty.self)
    }

    /// Returns a page of that trail, newest first. Only `tandem-apps` may read it.
    public func revocations(from: Date, after cursor: String?) async throws -> Page<RightsChange> {
        try await get(["cluster", "revocations"], query: ["from": TandemJSON.text(of: from), "cursor": cursor])
    }
}
