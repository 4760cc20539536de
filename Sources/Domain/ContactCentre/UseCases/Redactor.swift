public import Cluster
internal import NodeLog
internal import Primitives
public import Routing

/// Redacts parts of conversations. If a call fails after its first step, ``ErasureDriver`` finishes the redaction.
public struct Redactor: Sendable {
    public enum Refusal: Error, Equatable {
        /// The conversation or the message does not exist, or was erased.
        case unknown
        /// The conversation has ``Redaction/limit`` redactions.
        case tooMany
    }

    /// The most archive entries that a node returns at once.
    private static let pageLength = 200
    private static let batchBytes = 256 << 10

    private let system: TandemSystem

    public init(_ system: TandemSystem) { self.system = system }

    /// Redacts a part, unless that has been done. When it returns, no reader gets the part any more.
    /// - Throws: ``Refusal`` or ``CallError``.
    public func redact(_ part: Redaction.Part, of id: ConversationID) async throws -> ConversationView {
        try await perform(.begin(part), on: id)
    }

    /// Hides parts from readers, and leaves the copy to the caller's next redaction, or else to ``ErasureDriver``.
    public func hide(_ parts: [Redaction.Part], of id: ConversationID) async throws {
        for part in parts { _ = try await begin(.begin(part), on: id) }
    }

    /// Returns the next conversations that have redactions, in order of their ids, and the cursor of the rest.
    public func conversations(after cursor: String, limit: Int) async throws -> ([ConversationView], next: String?) {
        guard system.node.format >= .v25 else { return ([], nil) }
        let directory = ConversationDirectory(system: system)
        let keys = try await directory.keys(matching: IndexQuery(.redacted), after: cursor, limit: limit)
        var views: [ConversationView] = []
        for key in keys {
            // No backup that is taken now has an unreadable conversation, and the key file keeps its older entries.
            do {
                if let view = try await system.conversation(ConversationID(key)).view() { views.append(view) }
            } catch CallError.notExecuted(.unreadable) { continue }
        }
        return (views, keys.count == limit ? keys.last : nil)
    }

    func perform(_ command: RedactionCommand, on id: ConversationID) async throws -> ConversationView {
        let view = try await begin(command, on: id)
        // The part is hidden already, and the driver repeats a failed copy.
        if view.transcript?.resealing != nil { try? await finish(id) }
        return view
    }

    private func begin(_ command: RedactionCommand, on id: ConversationID) async throws -> ConversationView {
        switch try await system.conversation(id).redact(command) {
        case .view(let view): return view
        case .crowded: throw Refusal.tooMany
        default: throw Refusal.unknown
        }
    }

    /// Copies the messages under the new key. It stops if another caller does the same, or the copy has restarted.
    func finish(_ id: ConversationID) async throws {
        let conversation = system.conversation(id)
        guard let transcript = try await conversation.view()?.transcript, var progress = transcript.resealing?.progress
        else {
            _ = try await conversation.redact(.copy([], progress: nil, isLast: true))
            return
        }
        var place = ArchivePlace.end
        while true {
            // A message that a lagging replica lacks would be lost with the old key.
            let page = try await system.node.archivedByLeader(Self.pageLength, of: id.entity, before: place)
            var batch: [Archived] = []
            var lowest = progress.lowest
            var size = 0
            for entry in page where size < Self.batchBytes {
                place = entry.place
                guard let message = transcript.message(in: entry.content, by: system.node.world.sealer),
                    message.number < lowest
                else { continue }
                batch.append(Archived(at: message.time, entry.content))
                lowest = message.number
                size += entry.content.count
            }
            let isLast = page.isEmpty || lowest == 1
            if batch.isEmpty, !isLast { continue }
            let reply = try await conversation.redact(.copy(batch, progress: progress, isLast: isLast))
            guard !isLast, case .view(let view) = reply, let next = view.transcript?.resealing?.progress,
                next.round == progress.round, next.lowest == lowest
            else { return }
            progress = next
        }
    }
}
