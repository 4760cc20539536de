import Cluster
import ConfigurationBatches
import ContactCentre
import Primitives
import Routing

extension APIServices {
    /// Refuses a change that can break a document of the applications, such as a widget, which a node cannot see.
    func requireCheckedReferences(of what: CentreChange.What, in centre: CentreState, isForced: Bool) async throws {
        // Below that floor, the applications may be of a release that does not mark its requests.
        guard !isForced, node.format >= .v26, what.withdrawsSomething(from: centre) else { return }
        let participants = try await system.erasures.pending().participants
        guard participants.contains(where: { $0.id == ErasureParticipant.applications }) else { return }
        throw Problem.conflict(
            "This could break a flow, a channel or another document of tandem-apps, which a node cannot check. "
                + "Send the change to the address of tandem-apps. To make it here anyway, send "
                + "\(ReferencesHeader.name): \(ReferencesHeader.force), or give tandemctl --force")
    }
}

extension CentreChange.What {
    /// Whether the change deletes a document, takes it away from a division, takes a medium from a queue or an
    /// attribute from a worktype, or publishes a table with another schema, whose outputs can have other types.
    fileprivate func withdrawsSomething(from centre: CentreState) -> Bool {
        func moves(from old: String?, to new: String) -> Bool { old != nil && old != new && !new.isEmpty }
        switch self {
        case .queue(let id, let queue?):
            guard let old = centre.queues[id]?.document else { return false }
            return moves(from: old.division, to: queue.division) || !old.media.allSatisfy(queue.media.contains)
        case .serviceLine(let id, let line?):
            return moves(from: centre.serviceLines[id]?.document.division, to: line.division)
        case .rules(let id, let record?):
            guard let old = centre.rules[id]?.document else { return false }
            if let schema = old.latest?.schema, schema.content != record.latest?.schema?.content { return true }
            return moves(from: old.division, to: record.division)
        case .worktype(let id, let type?):
            guard let old = centre.worktypes[id]?.document else { return false }
            let names: Set<String> = Set(type.attributes.map(\.name))
            return moves(from: old.division, to: type.division) || old.attributes.contains { !names.contains($0.name) }
        case .workbin(let id, let bin?): return moves(from: centre.workbins[id]?.document.division, to: bin.division)
        default: return isRemoval
        }
    }
}
