import ConfigurationBatches
import JSONDocuments

/// Documents of one kind, as a part of a file or as a table.
struct DocumentList {
    private static let columnLimit = 4
    private static let cellWidth = 48

    let kind: KindDescriptor
    var documents: [JSONValue]

    var ids: [String] { documents.compactMap { $0["id"]?.text } }

    /// The value under the kind's key in a configuration file.
    var fileValue: JSONValue {
        if kind.isSingleton { return documents.first?.setting("id", to: nil) ?? [:] }
        guard kind.id == CentreFile.members else { return .list(documents) }
        return .list(documents.map { .fields(["queue": $0["id"], "agents": $0["items"]]) })
    }

    /// Shows the id, and the first fields of the schema that have a short form in some document.
    func table(namesKind: Bool) -> TextTable {
        let fields = kind.schema.memberNames.filter { name in
            name != "id" && documents.contains { Self.cell($0[name]) != nil }
        }.prefix(Self.columnLimit)
        let titles = fields.map { name in name.map { $0.isUppercase ? "-\($0)" : $0.uppercased() }.joined() }
        var table = TextTable(titles: ["ID"] + titles.map(TextTable.printable))
        for (id, document) in zip(ids, documents) {
            table.add([namesKind ? "\(kind.id)/\(id)" : id] + fields.map { Self.cell(document[$0]) ?? "–" })
        }
        return table
    }

    /// A list of objects is shown by the first field of each, which names it.
    private static func cell(_ value: JSONValue?) -> String? {
        guard let value, value.members == nil, value.list?.isEmpty != true else { return nil }
        let parts = (value.list ?? [value]).map { ($0.members?.first?.value ?? $0).display }
        let text = parts.joined(separator: ",").split(whereSeparator: \.isNewline).joined(separator: " ")
        return text.count > cellWidth ? "\(text.prefix(cellWidth - 1))…" : text
    }
}
