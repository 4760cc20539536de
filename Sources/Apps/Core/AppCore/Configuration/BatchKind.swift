import ConfigurationBatches
import JSONDocuments

/// Documents that `tandemctl` can apply and export. Every ``ConfigurationStore`` is one.
///
/// During a batch, all use of the database joins the batch's transaction, and signals wait for its commit.
package protocol BatchKind: RestorableKind {
    /// Returns the names of the visible documents.
    func names(limit: Int, for user: Principal) async throws -> [DocumentName]

    /// Writes or deletes one document, unless that would change nothing. Throws a ``Problem`` to refuse it.
    func apply(_ entry: ApplyRequest.Entry, replacing: Bool, by user: Principal) async throws -> EntryResult
}

private let kindIDs = TypeCache<String>()

extension BatchKind {
    /// The id in the descriptor, which is costly to derive.
    var kindID: String { kindIDs.value(for: Self.self) { descriptor.id } }
}

extension APIModel {
    /// Returns the document that results from an entry's fields, before validation.
    package static func merge(_ patch: JSONValue, into stored: JSONValue?, schema: Schema) -> JSONValue {
        guard patch.members != nil else { return patch }
        return DocumentMerge.merge(patch.setting("id", to: nil), into: stored, schema: schema) { body in
            do { _ = try Self(json: body, schema: schema) } catch { return Problem(error).fields }
            return []
        }
    }
}
