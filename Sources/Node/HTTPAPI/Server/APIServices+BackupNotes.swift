import Cluster
import Logging
import Primitives

extension APIServices {
    private static let noteAttempts = 3

    /// Stores a note beside every machine's backups, where a restore finds it before the next key file is written.
    /// A node that does not respond is skipped: its machine gets the content with its next key file.
    /// - Returns: the names of the nodes that cannot write it.
    func storeBesideBackups(_ note: [UInt8]) async -> [String] {
        await withTaskGroup(of: NodeID?.self) { group in
            for peer in node.map.nodes {
                group.addTask { await store(note, on: peer) == false ? peer : nil }
            }
            return await group.compactMap { $0?.name }.reduce(into: [String]()) { $0.append($1) }
        }
    }

    private func store(_ note: [UInt8], on peer: NodeID) async -> Bool? {
        for _ in 1...Self.noteAttempts {
            if let isStored = try? await node.storeBesideBackups(note, on: peer) { return isStored }
        }
        logger.warning("the backups of node \(peer) lack a redaction or revocation until their next run")
        return nil
    }
}
