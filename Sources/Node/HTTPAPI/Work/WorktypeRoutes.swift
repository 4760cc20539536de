import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// Worktypes and workbins as configuration.
enum WorktypeRoutes {
    static let worktypes = ConfigurationKind(
        plural: "worktypes", singular: "worktype", Worktype.json,
        documents: { $0.worktypes }, change: { .worktype($0, $1) }, division: { $0.division },
        configure: { kind in
            kind.listers += [.agent, .channel]
            kind.restrictedFields = ["completion"]
            kind.checkChange = checkCalendars
            kind.checkRemoval = { try await requireNoOpenItems(.worktype($0), in: "worktype", $2) }
        })

    static let workbins = ConfigurationKind(
        plural: "workbins", singular: "workbin", Workbin.json,
        documents: { $0.workbins }, change: { .workbin($0, $1) }, division: { $0.division },
        configure: { kind in
            kind.listers += [.agent, .channel]
            kind.checkRemoval = { id, _, services in
                try await requireNoOpenItems(.workbin(id), in: "workbin", services)
                try await requireNoEscalations(.escalating(toWorkbin: id), to: "workbin", services)
            }
        })

    /// An item keeps the escalations that its worktype had when it was created.
    static func requireNoEscalations(_ term: IndexTerm, to noun: String, _ services: APIServices) async throws {
        // Earlier formats have no worktypes, and cannot count items.
        guard services.node.format >= .v24 else { return }
        let count = try await services.system.openWorkItemCount(term)
        guard count > 0 else { return }
        let items = "\(count) open work \(count == 1 ? "item" : "items")"
        throw Problem.conflict("The \(noun) is in use: an escalation can still move \(items) to it")
    }

    private static func requireNoOpenItems(_ term: IndexTerm, in noun: String, _ services: APIServices) async throws {
        let count = try await services.system.openWorkItemCount(term)
        guard count > 0 else { return }
        throw Problem.conflict("The \(noun) is in use: it has \(count) open work \(count == 1 ? "item" : "items")")
    }

    /// Refuses a worktype or schedule with which new items could not get their deadlines.
    static func checkCalendars(_ what: CentreChange.What, _ centre: CentreState, _ services: APIServices) throws {
        var after = centre
        func check(_ type: Worktype, at pointer: String, prefix: String = "") throws {
            let calendar = after.calendar(of: type, zones: services.zones)
            do { _ = try type.plan(at: services.now, due: nil, attributes: [], calendar) } catch {
                throw Problem.invalid(pointer, "\(prefix)\(error)")
            }
        }
        if case .worktype(_, let type?) = what { try check(type, at: type.calendar == nil ? "/holidays" : "/calendar") }
        guard case .schedule(let schedule, _?) = what else { return }
        _ = after.stage(what, version: centre.version)
        for (id, type) in centre.worktypes where [type.document.calendar, type.document.holidays].contains(schedule) {
            try check(type.document, at: "/openings", prefix: "for the worktype \(id), ")
        }
    }
}
