import AppCore
import Database
import Foundation
import JSONDocuments

/// A stored flow without its documents. The name, description and size are the draft's.
package struct FlowSummary: APIModel {
    package static let rules = [
        "size": FieldRule(note: "The number of steps."), "revision": FieldRule(note: "In quotes, the ETag."),
        "kind": FieldRule(.choice(["conversation", "workItem"])),
        "state": FieldRule(
            .choice(["draft", "published", "changed"]), note: "Changed: the draft differs from the latest version."),
    ]
    static let columns: SQL = """
        id, division, name, description, flows.size, is_changed, published_version, revision, updated_at, updated_by,
        author, published_at, CASE draft->>'kind' WHEN 'workItem' THEN 'workItem' ELSE 'conversation' END AS kind
        """
    /// Each flow with its latest version.
    static let source: SQL = "flows LEFT JOIN flow_versions ON flow = id AND version = published_version"

    let id: String
    package let name: String
    let kind: String
    let description: String?
    package let division: String?
    let size: Int
    let state: String
    let publishedVersion: Int?
    let publishedAt: Date?
    let publishedBy: String?
    let updatedAt: Date
    let updatedBy: String
    let revision: Int

    init(_ row: Row) throws {
        (id, name, size) = try (row.get("id"), row.get("name"), row.get("size"))
        (description, division) = try (row.optional("description"), row.optional("division"))
        kind = try row.get("kind")
        publishedVersion = try row.optional("published_version")
        (publishedAt, publishedBy) = try (row.optional("published_at"), row.optional("author"))
        (updatedAt, updatedBy, revision) = try (row.get("updated_at"), row.get("updated_by"), row.get("revision"))
        let isChanged: Bool = try row.get("is_changed")
        state = publishedVersion == nil ? "draft" : isChanged ? "changed" : "published"
    }

    static func isVisible(to user: Principal) -> SQL {
        "(division IS NULL OR \(user.seesAllDivisions) OR division = ANY(\(user.divisions)))"
    }
}

/// A published version without its document.
struct FlowVersionSummary: APIModel {
    static let columns: SQL = "version, author, published_at, note, rolled_back_from, size"

    let version: Int
    let author: String
    let publishedAt: Date
    let note: String?
    let rolledBackFrom: Int?
    let size: Int

    init(_ row: Row) throws {
        (version, author, size) = try (row.get("version"), row.get("author"), row.get("size"))
        publishedAt = try row.get("published_at")
        (note, rolledBackFrom) = try (row.optional("note"), row.optional("rolled_back_from"))
    }
}
