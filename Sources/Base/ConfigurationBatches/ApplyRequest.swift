package import JSONDocuments

/// Configuration documents to write or delete together.
package struct ApplyRequest: Sendable {
    package struct Entry: Sendable {
        package let kind: String
        package let id: String
        /// The fields to set; `nil` deletes the document.
        package let document: JSONValue?
        fileprivate var expected: JSONValue?
        fileprivate var isCreateOnly = false

        package init(kind: String, id: String, document: JSONValue?, expected: JSONValue? = nil) {
            self.expected = expected
            self.kind = kind
            self.id = id
            self.document = document
        }

        package var name: String { "\(kind)/\(id)" }

        package var problemsOfID: [FieldProblem] {
            if let repeated = document?["id"], repeated != .text(id) {
                return [FieldProblem("/id", "must be the entry's id")]
            }
            return Schema.identifier.problems(of: .text(id)).map { FieldProblem("/id", $0.detail) }
        }

        /// Checks the entry's preconditions against the stored document, given as an export has it.
        package func conflicts(with stored: JSONValue?) -> [FieldProblem] {
            if isCreateOnly, stored != nil { return [FieldProblem("/id", "is already in use")] }
            guard let expected else { return [] }
            let changed = FieldDifference.between(expected.setting("id", to: nil), stored?.setting("id", to: nil))
            return changed.isEmpty ? [] : [FieldProblem("/expected", "the document has been changed or deleted")]
        }
    }

    package static let byteLimit = 16 << 20
    package static let entryLimit = 50_000

    private static let entryFields: [Schema.Field] = [
        .required("kind", .identifier), .required("id", .text(1...1_000)),
        .optional("document", .anything, "The fields to set. Null resets a field."),
        .optional("delete", .flag, standard: false, "Deletes the document, if it exists."),
        .optional("expected", .anything, "The document as it was exported. The entry is refused if that has changed."),
        .optional("createOnly", .flag, standard: false, "The entry is refused if the document exists."),
    ]
    private static let fields: [Schema.Field] = [
        .required("entries", .list(.named("ApplyEntry", .object(entryFields)), 0...entryLimit, unique: nil)),
        .optional("dryRun", .flag, standard: false, "Validates and plans without writing."),
        .optional("replace", .flag, standard: false, "Resets the fields that an entry leaves out."),
        .optional("includeDocuments", .flag, standard: false, "Returns each created or changed document."),
        .optional("force", .flag, "Also makes changes that break documents, and writes documents that are broken."),
    ]
    package static let schema = Schema.named("ApplyRequest", .object(fields))

    package var entries: [Entry]
    package var isDryRun: Bool
    package let replaces: Bool
    package var includesDocuments = false
    package var isForced = false

    package init(entries: [Entry], isDryRun: Bool, replaces: Bool) {
        self.entries = entries
        self.isDryRun = isDryRun
        self.replaces = replaces
    }

    /// Reads a body that has passed ``schema``.
    package init(json: JSONValue) {
        entries = (json["entries"]?.list ?? []).map { entry in
            let document: JSONValue = entry["document"] ?? [:]
            var read = Entry(
                kind: entry["kind"]?.text ?? "", id: entry["id"]?.text ?? "",
                document: entry["delete"]?.flag == true ? nil : document)
            read.expected = entry["expected"]
            read.isCreateOnly = entry["createOnly"]?.flag ?? false
            return read
        }
        isDryRun = json["dryRun"]?.flag ?? false
        replaces = json["replace"]?.flag ?? false
        includesDocuments = json["includeDocuments"]?.flag ?? false
        isForced = json["force"]?.flag ?? false
    }

    package var json: JSONValue {
        let items = entries.map { entry -> JSONValue in
            let named: JSONValue = ["kind": .text(entry.kind), "id": .text(entry.id)]
            return named.setting(entry.document == nil ? "delete" : "document", to: entry.document ?? .flag(true))
                .setting("expected", to: entry.expected)
                .setting("createOnly", to: entry.isCreateOnly ? JSONValue.flag(true) : nil)
        }
        let request: JSONValue = [
            "entries": .list(items), "dryRun": .flag(isDryRun), "replace": .flag(replaces),
            "includeDocuments": .flag(includesDocuments),
        ]
        return isForced ? request.setting("force", to: .flag(true)) : request
    }

    /// The entries that repeat the kind and id of an earlier one.
    package var duplicates: [FieldProblem] {
        var seen: Set<String> = []
        let repeated = entries.indices.filter { !seen.insert(entries[$0].name).inserted }
        return repeated.prefix(Schema.problemLimit).map { FieldProblem("/entries/\($0)/id", "occurs twice") }
    }
}
