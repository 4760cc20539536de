import AppCore

/// A saved document, as one user sees it.
struct SavedEntry<Document: SavedDocument>: APIModel {
    static var schemaName: String { "\(Document.schemaName)Entry" }

    let id: String
    let ownerName: String
    let canEdit: Bool
    let version: Int
    let document: Document

    var tag: String { "\"\(version)\"" }
}
