import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

extension RedactionRoutes {
    private static let noteAttempts = 3

    /// Stores a conversation's redactions beside every machine's backups, where a restore finds them before the next
    /// key file is written. A node that does not respond is skipped: its machine gets them with its next key file.
    /// - Throws: a ``Problem`` if a node cannot write them.
    static func secureAgainstRestores(_ view: ConversationView, _ services: APIServices) async throws {
        let lines = BackupRecord.redactions(of: view).map { BackupRoutes.view($0, .v25).encoded + [10] }
        let note = Array(lines.joined())
        let failed = await withTaskGroup(of: NodeID?.self) { group in
            for peer in services.node.map.nodes {
                group.addTask { await store(note, on: peer, services) == false ? peer : nil }
            }
            return await group.compactMap { $0?.name }.reduce(into: [String]()) { $0.append($1) }
        }
        guard !failed.isEmpty else { return }
        throw Problem.conflict(
            "It is redacted, but a restore could undo that: \(failed.sorted().joined(separator: ", ")) cannot write to "
                + "the folder of backups. Read the node's log, remove the cause and repeat the request")
    }

    private static func store(_ note: [UInt8], on peer: NodeID, _ services: APIServices) async -> Bool? {
        for _ in 1...noteAttempts {
            if let isStored = try? await services.node.storeBesideBackups(note, on: peer) { return isStored }
        }
        services.logger.warning("the backups of node \(peer) lack a redaction until their next run")
        return nil
    }
}
