import Cluster
import ContactCentre
import Primitives
import Routing

/// Changes that name their author for the audit.
extension APIServices {
    /// The most characters of a subject or path that an audit entry stores.
    private static let auditedTextLimit = 255

    func author(of request: APIRequest) -> ChangeAuthor {
        func limited(_ text: String) -> String { String(text.unicodeScalars.prefix(Self.auditedTextLimit)) }
        return ChangeAuthor(
            subject: limited(request.principal.subject), node: node.id.name, address: request.connection.peerAddress(),
            request: limited("\(request.method) \(request.path)"))
    }

    /// Writes or deletes a configuration document. Its audit entry is committed with it.
    /// - Parameter expected: the version to replace; nil replaces any.
    func change(_ what: CentreChange.What, expected: UInt64?, by request: APIRequest) async throws -> CentreReply {
        try await system.centre.put(what, expected: expected, by: author(of: request))
    }

    /// Waits briefly until this node routes by a version of the configuration.
    func awaitConfiguration(version: UInt64) async throws {
        for pause in Self.pauses where configurationCache.current.version < version { try await Task.sleep(for: pause) }
    }

    /// Audits an action that neither the centre nor the registry commits. Call it first, so that no action lacks its
    /// entry.
    func auditAttempt(
        _ kind: String, _ action: String, id: String? = nil, _ details: [Notice.Pair] = [], by request: APIRequest
    ) async throws {
        guard node.format >= .v24 else { return }
        let entry = ClusterAuditEntry(
            author: author(of: request), kind: kind, id: id ?? kind, action: action, after: details)
        _ = try await system.registry.perform(.record(entry))
    }
}
