import Expressions
import JSONDocuments
import TextFiles

/// The fields that the tasks of a worktype can have, and the columns that fill them.
///
/// A task's fields are one flat object, with names such as `priority`, `customer.email` and `attributes.amount`.
struct TaskShape: Sendable {
    enum FieldType: String {
        case text, integer, number, boolean, date, dateTime, choice, url, deadline, skills, links
    }

    /// One row as fields.
    struct Reading {
        var fields: JSONValue = [:]
        var errors: [CapturedTask.Mistake] = []
        var ignored: [String] = []
    }

    static let tag = "externalTag"
    static let tagLimit = 255
    private static let standard: [String: FieldType] = [
        "name": .text, tag: .text, "description": .text, "status": .text, "queue": .text, "workbin": .text,
        "priority": .integer, "addPriority": .integer, "skills": .skills, "links": .links, "dueDate": .deadline,
        "expirationDate": .deadline, "slaSeconds": .integer, "businessValue": .number, "category": .text,
        "segment": .text, "customer.email": .text, "customer.phone": .text, "customer.handle": .text,
        "customer.externalId": .text,
    ]
    /// An attribute hides a standard field of its name, except for these, which get the value too.
    private static let shared: Set<String> = ["name", tag, "businessValue", "category", "segment"]

    private(set) var types = standard
    private var choices: [String: [String]] = [:]
    private var byName: [String: [String]] = ["skill": ["skills"], "link": ["links"]]
    private var byColumn: [String: [String]] = [:]

    /// Without a worktype, it has only the standard fields.
    init(worktype: JSONValue = [:], columns: [CapturePoint.Column]) {
        for field in Self.standard.keys { byName[Self.key(field)] = [field] }
        for attribute in worktype["attributes"]?.list ?? [] {
            let name = attribute["name"]?.text ?? ""
            let field = "attributes.\(name)"
            let key = Self.key(name)
            // A value of a newer type is passed on as text. The cluster checks it, and refuses only that task.
            types[field] = FieldType(rawValue: attribute["type"]?.text ?? "") ?? .text
            choices[field] = attribute["choices"]?.list?.compactMap(\.text)
            byName[Self.key(field)] = [field]
            byName[key] = [field] + (byName[key] ?? []).filter(Self.shared.contains)
            if let label = attribute["label"]?.text.map(Self.key), byName[label] == nil { byName[label] = [field] }
        }
        for column in columns {
            let targets = column.field.map(fields(named:)) ?? []
            byColumn[Self.key(column.column), default: []] += targets
        }
    }

    static func key(_ name: String) -> String { CSVTable.key(of: name).filter { $0 != "." } }

    func fields(named name: String) -> [String] { byName[Self.key(name)] ?? [] }

    /// Returns the fields that each column fills. A mapped column wins over one that only has the field's name.
    func targets(of columns: [String]) -> [[String]] {
        let keys = columns.map(Self.key)
        let mapped = Set(keys.flatMap { byColumn[$0] ?? [] })
        return keys.map { key in byColumn[key] ?? (byName[key] ?? []).filter { !mapped.contains($0) } }
    }

    /// - Parameter row: an object, or the text of a line that is no valid task.
    func read(_ row: JSONValue, _ notation: Notation) -> Reading {
        var reading = Reading()
        if let line = row.text { return Reading(errors: [.init(detail: TaskFile.defect(ofLine: line))]) }
        let notation = notation.trusting { column in
            targets(of: [column])[0].contains { types[$0] == .number || types[$0] == .integer }
        }
        let cells = row.cells()
        for (cell, var fields) in zip(cells, targets(of: cells.map(\.name))) {
            if fields.isEmpty, byColumn[Self.key(cell.name)] == nil {
                // The cluster decides about an undeclared attribute.
                if cell.name.hasPrefix("attributes.") { fields = [cell.name] } else { reading.ignored += [cell.name] }
            }
            for field in fields {
                do {
                    try set(field, from: cell, in: &reading.fields, notation, replaces: false)
                } catch {
                    let value = TextTemplate.text(of: cell.value).prefix(60)
                    reading.errors.append(.init(field: field, detail: "“\(value)” \(error.detail)"))
                }
            }
        }
        return reading
    }

    /// Converts and stores a value. Skills, links and added priority accumulate.
    func set(
        _ field: String, from cell: JSONValue.Member, in fields: inout JSONValue, _ notation: Notation, replaces: Bool
    ) throws(Notation.Mismatch) {
        var value = try notation.convert(cell.value, to: types[field] ?? .text, column: cell.name)
        if let text = value.text {
            if field == Self.tag { try Self.checkTag(text) }
            let similar = choices[field]?.filter { $0.lowercased() == text.lowercased() } ?? []
            if similar.count == 1 { value = .text(similar[0]) }
        }
        if let added = value.list {
            value = .list(added.reduce(into: fields[field]?.list ?? []) { if !$0.contains($1) { $0.append($1) } })
        } else if field == "addPriority" {
            value = Self.sum(fields[field], value)
        } else if !replaces, let other = fields[field], other != value {
            throw .init(detail: "contradicts another column")
        }
        fields = fields.setting(field, to: value)
    }

    /// Adds two priorities without overflow. The cluster checks the range.
    static func sum(_ first: JSONValue?, _ second: JSONValue) -> JSONValue {
        let base = first?.integer ?? 0
        let (sum, overflow) = base.addingReportingOverflow(second.integer ?? 0)
        return .integer(overflow ? .max : sum)
    }

    /// Tags that a spreadsheet has rounded would make different tasks count as duplicates.
    private static func checkTag(_ text: String) throws(Notation.Mismatch) {
        if text.unicodeScalars.count > tagLimit { throw .init(detail: "is longer than \(tagLimit) characters") }
        if text.lowercased().contains("e+"), Double(text.replacing(",", with: ".")) != nil {
            throw .init(detail: "has lost digits; save the value as text, not as a number")
        }
    }
}
