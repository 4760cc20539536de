import Cluster
import ConfigurationBatches
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Validates a batch on a copy of the configuration, and finds its effects and the commits that carry it out.
struct ApplyPlan {
    private struct Item {
        let entry: ApplyRequest.Entry
        let kind: ConfigurationKind
        /// `nil` if there is nothing to write.
        var change: CentreChange.What?
        var errors: [FieldProblem] = []
        var warnings: [FieldProblem] = []
        var rule: RuleBatchEntry?

        var setsGroups: Bool { kind.plural == ConfigurationRoutes.agents.plural && entry.document?["groups"] != nil }
        var isMemberList: Bool { kind.plural == ConfigurationKind.members.plural }

        func document(in centre: CentreState) -> JSONValue? {
            kind.document(entry.id, in: centre, withGroups: setsGroups)?.view
        }
    }

    let before: CentreState
    private(set) var commits: [[CentreChange.What]] = []
    /// Holds the documents of schemas and tables, which must be stored before the commits.
    private(set) var rules: RuleEditor
    private var after: CentreState
    private var items: [Item] = []
    private let batch: ApplyRequest
    private let principal: Principal
    private let services: APIServices

    init(_ batch: ApplyRequest, by request: APIRequest, _ services: APIServices) async throws {
        self.batch = batch
        principal = request.principal
        self.services = services
        before = try await services.centre()
        after = before
        rules = RuleEditor(services.useCases, on: before, by: services.author(of: request))
        rules.isForced = batch.isForced
        let all = ConfigurationKind.all.flatMap { kind in
            batch.entries.filter { $0.kind == kind.plural }.map { Item(entry: $0, kind: kind) }
        }
        // Removals come first, so that a merged document does not bring back a deleted member.
        let removals: [Item] = all.filter { $0.entry.document == nil }
        for var item in removals + all.filter({ $0.entry.document != nil }) {
            do {
                try await stage(&item)
                if let change = item.change {
                    let isForced = request.isForced || batch.isForced
                    try await services.requireCheckedReferences(of: change, in: before, isForced: isForced)
                }
            } catch {
                item.errors += try Self.mistakes(error)
            }
            items.append(item)
        }
        checkReferences()
        checkGroups()
        if items.allSatisfy(\.errors.isEmpty) { divide(by: services.author(of: request)) }
    }

    /// Places the new queues and agents. This precedes the commits, because the members may come in the last one.
    func storePlacements() async throws {
        let node = services.node
        guard node.format >= .v25 else { return }
        var planner = PlacementPlanner(after, directory: node.directory, shardCount: node.map.shardCount)
        let placements = planner.place(commits.joined().compactMap(\.placedEntity), unlessIn: before)
        for first in stride(from: 0, to: placements.count, by: CentreState.batchLimit) {
            try await services.system.centre.place(Array(placements[first...].prefix(CentreState.batchLimit)))
        }
    }

    /// Rethrows an error that is not the client's.
    private static func mistakes(_ error: any Error) throws -> [FieldProblem] {
        let problem = Problem(any: error)
        guard problem.status < 500, problem.status != 429 else { throw error }
        return problem.mistakes
    }

    private mutating func stageRule(_ item: inout Item, _ kind: RuleID.Kind) async throws {
        rules.centre = after
        item.rule = try await RuleBatchEntry(
            item.entry, kind, replaces: batch.replaces, original: before, &rules, principal, services)
        item.change = item.rule?.change
        if let change = item.change { _ = after.stage(change, version: before.version + 1) }
    }

    private mutating func stage(_ item: inout Item) async throws {
        if let kind = item.kind.rules { return try await stageRule(&item, kind) }
        let (kind, id) = (item.kind, item.entry.id)
        let current = kind.document(id, in: after, withGroups: item.setsGroups)
        guard principal.sees(division: current?.division ?? ""), current != nil || !kind.isSingleton else {
            throw Problem.notFound("\(kind.singular) '\(id.prefix(64))'")
        }
        item.errors = item.entry.conflicts(with: kind.document(id, in: before)?.view)
        guard item.errors.isEmpty else { return }
        var what = kind.removal(id)
        if let patch = item.entry.document {
            let kept = current?.view.members?.filter { kind.keptFields.contains($0.name) } ?? []
            let remainder: JSONValue? = kept.isEmpty ? .none : .object(kept)
            let body = DocumentMerge.merge(patch, into: batch.replaces ? remainder : current?.view, schema: kind.schema)
            {
                convert($0, item).errors
            }
            // An export must apply even where the document could not be written, as below its version floor.
            if body == current?.view { return }
            let converted = convert(body, item)
            item.errors = item.entry.problemsOfID + converted.errors
            guard let change = converted.change else { return }
            what = change
        } else if current == nil {
            return
        }
        if after.isUnchanged(what) { return }
        // A caller without the right may still list a document as it is, so the refusal waits for the comparison.
        let permission = Result {
            try principal.require(oneOf: kind.writers)
            try kind.authorize(what, after, principal)
        }
        do { try kind.checkChange(what, after, services) } catch {
            // Single writes in another order reach this state, so exports can contain it.
            let wasAllowed = (try? kind.checkChange(what, before, services)) != nil
            if wasAllowed { item.warnings += try Self.mistakes(error) } else { item.errors += try Self.mistakes(error) }
        }
        item.errors += after.stage(what, version: before.version + 1).map { FieldProblem($0.pointer, $0.detail) }
        if let current, FieldDifference.between(current.view, item.document(in: after)).isEmpty { return }
        try permission.get()
        item.change = what
        if what.isRemoval { try await kind.checkRemoval(id, before, services) }
    }

    /// Converts a document without its invalid fields, so that one run also finds the mistakes in the others.
    private func convert(_ body: JSONValue, _ item: Item) -> (change: CentreChange.What?, errors: [FieldProblem]) {
        var errors = item.kind.schema.problems(of: body)
        // Beyond the limit, invalid fields could remain undetected.
        guard errors.count < Schema.problemLimit else { return (nil, errors) }
        while true {
            let invalid = Set(errors.map(\.topField))
            let rest = JSONValue.object((body.members ?? []).filter { !invalid.contains($0.name) })
            do throws(Problem) {
                return (try item.kind.change(item.entry.id, rest, services), errors)
            } catch {
                let further = error.mistakes.filter { !invalid.contains($0.topField) }
                if further.isEmpty { return (nil, errors) }
                errors += further
            }
        }
    }

    private mutating func checkReferences() {
        // A reference to a refused entry is no second mistake.
        let refused = items.filter { !$0.errors.isEmpty && $0.entry.document != nil }
        let consequences = Set(refused.map { "there is no \($0.kind.singular) \"\($0.entry.id)\"" })
        for (index, item) in items.enumerated() {
            guard let change = item.change else { continue }
            let invalid = Set(item.errors.map(\.topField))
            for violation in after.violations(of: change) where !consequences.contains(violation.detail) {
                let prefix = item.isMemberList && !violation.pointer.isEmpty ? "/items" : ""
                let error = FieldProblem(
                    prefix + violation.pointer, (change.isRemoval ? "is in use: " : "") + violation.detail)
                if !invalid.contains(error.topField) { items[index].errors.append(error) }
            }
        }
    }

    /// An agent's `groups` and a group's `members` would undo each other.
    private mutating func checkGroups() {
        let groups = items.lazy.filter { $0.kind.plural == ConfigurationRoutes.groups.plural }
        guard let agent = items.firstIndex(where: \.setsGroups),
            let group = groups.first(where: { $0.entry.document?["members"] != nil })
        else { return }
        items[agent].errors.append(
            FieldProblem("/groups", "the group \(group.entry.id) has members; use one of the two"))
    }

    private mutating func divide(by author: ChangeAuthor) {
        let hasBatches = services.node.format >= .v24
        let division = before.commits(
            for: items.compactMap(\.change), limit: hasBatches ? CentreState.batchLimit : 1, by: author)
        commits = division.commits
        let inseparable = Set(division.inseparable.map(\.name))
        let remedy = hasBatches ? "too many for one commit" : "which needs version floor \(FormatVersion.v24.floor)"
        for index in items.indices where inseparable.contains(items[index].change?.name ?? "") {
            items[index].errors.append(FieldProblem("", "depends on entries that depend on each other, \(remedy)"))
        }
    }

    var report: ApplyReport {
        var report = ApplyReport()
        report.isAtomic = commits.count <= 1
        let changed = Set(items.compactMap { $0.change?.name })
        for item in items {
            guard item.errors.isEmpty else {
                report.items.append(EntryResult(refusing: item.entry, item.errors))
                continue
            }
            let id = item.entry.id
            let new = item.rule == nil ? item.document(in: after) : item.rule?.after
            var old = item.rule == nil ? item.document(in: before) : item.rule?.before
            if item.isMemberList, new != nil { old = old ?? ["items": []] }
            var result = EntryResult(kind: item.kind.plural, id: id, before: old, after: new)
            // A queue and its member list have the same warnings.
            if item.change != nil,
                !(item.isMemberList && changed.contains(CentreChange.What.queue(QueueID(id), nil).name))
            {
                result.warnings = item.kind.warnings(after, id).prefix(Schema.problemLimit).map {
                    FieldProblem($0.pointer, $0.detail)
                }
            }
            result.warnings += item.warnings
            report.items.append(result)
        }
        // The copy also holds the changes that the caller may not make.
        if !report.isRefused { report.items += sideEffects }
        return report
    }

    /// The groups and member lists that change without an entry of their own.
    private var sideEffects: [EntryResult] {
        let named = Set(batch.entries.map(\.name))
        var results: [EntryResult] = []
        let groups = before.groups.filter { $0.value != after.groups[$0.key] }.map(\.key)
        let queues = before.members.filter { !$0.value.document.isEmpty && $0.value != after.members[$0.key] }
        for (kind, ids) in [(ConfigurationRoutes.groups, groups), (.members, queues.map(\.key.key))] {
            for id in ids.sorted() where !named.contains("\(kind.plural)/\(id)") {
                let (old, new) = (kind.document(id, in: before), kind.document(id, in: after))
                results.append(EntryResult(kind: kind.plural, id: id, before: old?.view, after: new?.view))
            }
        }
        return results.filter { $0.outcome != .unchanged }
    }
}

extension Problem {
    fileprivate var mistakes: [FieldProblem] { fields.isEmpty ? [FieldProblem("", detail)] : fields }
}
