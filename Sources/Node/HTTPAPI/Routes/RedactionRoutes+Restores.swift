import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

extension RedactionRoutes {
    /// Stores a conversation's redactions beside every machine's backups.
    /// - Throws: a ``Problem`` if a node cannot write them.
    static func secureAgainstRestores(_ view: ConversationView, _ services: APIServices) async throws {
        let lines = BackupRecord.redactions(of: view).map { BackupRoutes.view($0, .v25).encoded + [10] }
        let failed = await services.storeBesideBackups(Array(lines.joined()))
        guard !failed.isEmpty else { return }
        throw Problem.conflict(
            "It is redacted, but a restore could undo that: \(failed.sorted().joined(separator: ", ")) cannot write to "
                + "the folder of backups. Read the node's log, remove the cause and repeat the request")
    }
}
