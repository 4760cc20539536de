import JSONDocuments

/// A row of the table `configuration`.
struct StoredDocument: Decodable, Sendable {
    let id: String
    let version: Int
    let division: String?
    /// As it was saved, without its secrets.
    let document: JSONValue
    /// The encrypted secrets, by field.
    let secrets: JSONValue

    var entityTag: String { "\"\(version)\"" }
}
