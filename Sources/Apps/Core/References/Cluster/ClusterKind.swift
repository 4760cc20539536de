import AppCore
import ConfigurationBatches
import JSONDocuments
import TandemSDK

/// One of the cluster's kinds. The cluster itself keeps the references between them whole.
struct ClusterKind: ReferenceSource {
    /// More documents are read from the list, not one by one.
    private static let singleReadLimit = 20
    /// In pages of 500.
    private static let pageLimit = 200
    private static let readers: [ClusterRole] = [
        .admin, .supervisor, .integration, .reporting, .compliance, .rulesAuthor,
    ]

    let kind: (id: String, singular: String)
    let referenceFields: [ReferenceField]
    let cluster: TandemClient

    static func allows(_ user: Principal, toRead document: DocumentOutline) -> Bool {
        user.clusterRoles.contains(where: readers.contains) && user.sees(document.division)
    }

    /// Returns whether a planned change can matter to the documents that use the changed one.
    static func mayAffectUsers(_ change: EntryResult) -> Bool {
        guard change.outcome == .changed else { return false }
        guard !["decision-tables", "service-lines", "worktypes"].contains(change.kind) else { return true }
        return change.differences.contains { $0.field == "division" || $0.field.hasPrefix("mediaTypes") }
    }

    func allows(_ user: Principal, toRead document: DocumentOutline) -> Bool { Self.allows(user, toRead: document) }

    func allowsChanges(by user: Principal) -> Bool {
        user.clusterRoles.contains(.admin) || (kind.id == "rules-schemas" && user.clusterRoles.contains(.rulesAuthor))
    }

    func allIDs() async throws -> [String] { Array(try await documents(of: kind.id).keys) }

    func outlines(ids: [String]) async throws -> [DocumentOutline] {
        guard kind.id != "members", ids.count <= Self.singleReadLimit else {
            let wanted = Set(ids)
            return try await allOutlines().filter { wanted.contains($0.id) }
        }
        let planned = cluster.plannedDocuments(of: kind.id)
        var outlines: [DocumentOutline] = []
        for id in ids where id.isIdentifier {
            let address = DocumentAddress.configuration(DocumentKind(rawValue: kind.id), id)
            let document = if let change = planned[id] { change } else { try await cluster.documentIfPresent(address) }
            if let document { outlines.append(outline(id, document)) }
        }
        return outlines
    }

    func outlines(mentioning names: Set<String>) async throws -> [DocumentOutline] { try await allOutlines() }

    private func allOutlines() async throws -> [DocumentOutline] {
        var documents = try await documents(of: kind.id)
        if kind.id == "members" {
            // A list of members has the name and division of its queue.
            let queues = try await self.documents(of: "queues")
            for (id, list) in documents { documents[id] = queues[id]?.setting("items", to: list["items"]) }
        }
        return documents.map(outline).sorted { $0.id < $1.id }
    }

    private func documents(of kind: String) async throws -> [String: JSONValue] {
        var documents: [String: JSONValue] = [:]
        var cursor: String?
        for _ in 0..<Self.pageLimit {
            let page = try await cluster.exportedDocuments(kind: kind, after: cursor)
            for item in page.items { documents[item.string(at: "id") ?? ""] = item }
            cursor = page.nextCursor
            if cursor == nil { break }
        }
        for (id, document) in cluster.plannedDocuments(of: kind) { documents[id] = document }
        return documents
    }

    private func outline(_ id: String, _ document: JSONValue) -> DocumentOutline {
        var references = referenceFields.flatMap { $0.references(in: document) }
        if kind.id == "workbins" {
            let owners = document.string(at: "owner", "kind") == "group" ? "groups" : "agents"
            references.removeAll { $0.kind != owners }
        }
        for (index, reference) in references.enumerated() where kind.id == "service-lines" {
            if ["/queue", "/table"].contains(reference.pointer) { references[index].work = .passes }
            if reference.pointer.hasPrefix("/menu/") { references[index].work = .passesCalls }
        }
        return DocumentOutline(kind.id, id, document: document, references: references)
    }
}
