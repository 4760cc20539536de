import AppCore
import JSONDocuments

/// Finds what a change breaks: call `begin` before it is written, and `finish` when it is written or assumed.
struct ChangeCheck {
    private static let listLimit = 50
    private static let sentenceLimit = 3

    private let services: Services
    private let user: Principal
    /// Of a forced change, only the deletions are looked at.
    private let mode = ChangeMode.current
    private var deleted: [String: DocumentOutline] = [:]
    private var edited: [String] = []
    /// The keys of the faults that each dependent document has before the change.
    private var earlierFaults: [(name: String, keys: Set<String>)] = []

    init(_ services: Services, user: Principal) {
        self.services = services
        self.user = user
    }

    /// False if the change cannot break anything.
    var isNeeded: Bool { !deleted.isEmpty || !earlierFaults.isEmpty }

    /// Ignores the documents that the user may not change, so that a refusal reveals nothing about them.
    mutating func begin(deleting: [String], editing: [String]) async throws {
        guard !deleting.isEmpty || (mode != .force && !editing.isEmpty) else { return }
        let inspection = Inspection(services)
        let graph = inspection.graph
        func changeable(_ names: [String]) async throws -> [DocumentOutline] {
            let allowed = names.filter { graph.source(QualifiedID($0).kind)?.allowsChanges(by: user) == true }
            return try await graph.outlines(allowed).filter { graph.allows(user, toRead: $0) }
        }
        for document in try await changeable(deleting) { deleted[document.name] = document }
        guard mode != .force else { return }
        edited = try await changeable(editing).map(\.name)
        let dependents = try await graph.dependents(of: Set(edited)).filter { deleted[$0] == nil }
        earlierFaults = try await services.assuming([]) {
            var faults: [(name: String, keys: Set<String>)] = []
            for document in try await graph.outlines(dependents) {
                let keys = try await inspection.faults(of: document).map(\.key)
                faults.append((document.name, Set(keys)))
            }
            return faults
        }
    }

    /// Returns warnings by the name of the changed document.
    /// - Parameter hasRefusals: whether parts of the change were refused, so that the state is not the intended one.
    /// - Throws: 409 if the change breaks a document and is not forced.
    func finish(hasRefusals: Bool = false) async throws -> [String: [FieldProblem]] {
        guard isNeeded, mode == .strict || !hasRefusals else { return [:] }
        let inspection = Inspection(services)
        let graph = inspection.graph
        var broken: [(document: DocumentOutline, causes: [String])] = []
        var warnings: [String: [FieldProblem]] = [:]
        func warn(_ name: String, of document: DocumentOutline, _ text: (String) -> String) {
            let subject =
                graph.allows(user, toRead: document)
                ? Self.phrase(document, graph) : "something that you may not see"
            let warning = FieldProblem("", text(subject))
            guard warnings[name, default: []].count < Self.listLimit, warnings[name]?.contains(warning) != true else {
                return
            }
            warnings[name, default: []].append(warning)
        }
        for document in try await graph.users(of: Set(deleted.keys), includesCluster: mode == .strict)
        where deleted[document.name] == nil {
            var causes: [String] = []
            for target in Set(document.references.map(\.name)).sorted().compactMap({ deleted[$0] }) {
                if mode != .force, Self.preventsDeletion(document, of: target.kind) {
                    let verb = document.kind == "decision-tables" && target.kind != "rules-schemas" ? "returns" : "uses"
                    causes.append("It \(verb) \(Self.phrase(target, graph)).")
                } else {
                    warn(target.name, of: document) { "\($0) still uses it" }
                }
            }
            if !causes.isEmpty { broken.append((document, causes)) }
        }
        for (name, earlier) in earlierFaults where !hasRefusals && !broken.contains(where: { $0.document.name == name })
        {
            guard let document = try await graph.outline(name) else { continue }
            let faults = try await inspection.faults(of: document).filter { !earlier.contains($0.key) }
            let breaking = faults.filter { $0.weight == .breaks || ($0.weight == .uncertain && $0.missing == nil) }
            if !breaking.isEmpty { broken.append((document, breaking.map(\.sentence))) }
            for fault in faults where fault.weight == .advisory || fault.weight == .spared {
                guard let cause = edited.first(where: { fault.key.hasPrefix($0 + " ") }) else { continue }
                warn(cause, of: document) { "\($0) still needs it" }
            }
        }
        guard broken.isEmpty else { throw refusal(broken, graph) }
        return warnings
    }

    /// Nothing keeps a user from leaving.
    /// - Parameter document: has only its references to the target.
    static func preventsDeletion(_ document: DocumentOutline, of kind: String) -> Bool {
        kind != "users" && document.references.contains { $0.strength != .membership }
    }

    private static func phrase(_ document: DocumentOutline, _ graph: ReferenceGraph) -> String {
        "the \(graph.singular(document.kind)) “\(document.title ?? document.id)”"
    }

    private func refusal(_ broken: [(document: DocumentOutline, causes: [String])], _ graph: ReferenceGraph) -> Problem
    {
        let visible = broken.filter { graph.allows(user, toRead: $0.document) }
        let hidden = broken.count - visible.count
        var sentences = visible.prefix(Self.sentenceLimit).map {
            "This would break \(Self.phrase($0.document, graph)). \($0.causes[0])"
        }
        if visible.count > Self.sentenceLimit {
            sentences.append("It would break \(visible.count - Self.sentenceLimit) more.")
        }
        if hidden > 0 {
            sentences.append("This would break \(hidden) \(hidden == 1 ? "item" : "items") that you may not see.")
        }
        sentences.append("Nothing changed.")
        if mode == .standard {
            sentences.append("To make the change anyway, send Tandem-References: force, or give tandemctl --force.")
        }
        var problem = Problem(409, "would-break", "The change would break something", sentences.joined(separator: " "))
        let items = visible.prefix(Self.listLimit).compactMap {
            try? BrokenDocument($0.document, causes: $0.causes, graph).json()
        }
        problem.extensions = [
            .init("broken", .list(items)), .init("count", .integer(Int64(broken.count))),
            .init("hidden", .integer(Int64(hidden))),
        ]
        return problem
    }
}
