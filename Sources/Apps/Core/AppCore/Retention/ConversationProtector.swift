import Database
import TandemSDK

/// A feature whose users exempt single conversations from retention.
///
/// Its table decides. The cluster's copy follows later, and does not exist below version floor 3.
package protocol ConversationProtector: Feature {
    /// A query with the column `conversation`.
    static var protectedConversations: SQL { get }
}

extension Services {
    func protectedConversations() async throws -> Set<String> {
        var ids: Set<String> = []
        for protector in providers(of: (any ConversationProtector.Type).self) {
            for row in try await database.query(protector.protectedConversations) {
                ids.insert(try row.get("conversation"))
            }
        }
        return ids
    }

    /// Copies all protections to the cluster. Call it before setting the cluster's period of conversations.
    /// - Returns: false if it must be repeated, because an upgrade or a restore of the cluster is in progress.
    @discardableResult
    package func publishProtections() async throws -> Bool {
        // An instance of that release adds protections without copying them.
        let isFinal = try await !PreviousRelease.isRunning(database)
        do {
            // In this order, a restore either shows in the database or outdates the revision.
            let revision = try await retentionClient.protectionRevision()
            let isRestoring = try await Restores.isUnfinished(in: database)
            for id in try await protectedConversations() {
                _ = try await retentionClient.ifPresent { try await $0.setProtection(true, ofConversation: id) }
            }
            // The repair after the restore repeats the transfer.
            if isFinal, !isRestoring { try await retentionClient.confirmProtections(revision: revision) }
            return isFinal
        } catch let error as TandemError where [404, 409, 422].contains(error.status) {
            // An older node lacks the routes, a restore outdates the revision, and version floor 2 refuses them.
            return false
        }
    }
}
