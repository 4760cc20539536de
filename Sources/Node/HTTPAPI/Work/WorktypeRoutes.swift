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
            kind.checkRemoval = { try await requireNoOpenItems(.workbin($0), in: "workbin", $2) }
        })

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
