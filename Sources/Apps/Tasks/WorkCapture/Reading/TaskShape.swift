import Expressions
import JSONDocuments
import Tables

/// The fields that the tasks of a worktype can have, and the columns that fill them.
///
/// A task's fields are one flat object, with names such as `priority`, `customer.email` and `attributes.amount`.
struct TaskShape: Sendable {
    enum FieldType: String {
        case text, integer, number, boolean, date, dateTime, choice, url, deadline, duration, skills, links
    }

    /// The names of columns, by field.
    typealias Mapping = [String: [String]]

    /// One row as fields.
    struct Reading {
        var fields: JSONValue = [:]
        var errors: [CapturedTask.Mistake] = []
        var ignored: [String] = []
        /// The causes of errors, by column.
        var problems: [String: CellProblem] = [:]
    }

    static let tag = "externalTag"
    static let tagLimit = 255
    /// The most skills or links. The cluster accepts no more.
    private static let listLimit = 100
    private static let standard: [(field: String, label: String, type: FieldType)] = [
        ("name", "Name", .text), (tag, "External tag", .text), ("description", "Description", .text),
        ("status", "Status", .choice), ("queue", "Queue", .choice), ("workbin", "Workbin", .choice),
        ("priority", "Priority", .integer), ("addPriority", "Added priority", .integer), ("skills", "Skills", .skills),
        ("links", "Links", .links), ("dueDate", "Due date", .deadline),
        ("expirationDate", "Expiration date", .deadline),
        ("slaSeconds", "SLA in seconds", .duration), ("businessValue", "Business value", .number),
        ("category", "Category", .text), ("segment", "Segment", .choice), ("customer.email", "Customer's email", .text),
        ("customer.phone", "Customer's phone", .text), ("customer.handle", "Customer's handle", .text),
        ("customer.externalId", "Customer's external ID", .text),
    ]
    /// An attribute hides a standard field of its name, except for these, which get the value too.
    private static let shared: Set<String> = ["name", tag, "businessValue", "category", "segment"]

    private(set) var types = Dictionary(uniqueKeysWithValues: standard.map { ($0.field, $0.type) })
    private(set) var labels = standard.map { (field: $0.field, label: $0.label) }
    private var columnKeys: [String: String] = [:]
    private var choices: [String: [String]] = [:]
    private var byName: [String: [String]] = ["skill": ["skills"], "link": ["links"]]
    private var byColumn: [String: [String]] = [:]

    /// Without a worktype, it has only the standard fields.
    init(worktype: JSONValue = [:], columns: [CapturePoint.Column]) {
        for field in types.keys { byName[Self.key(field)] = [field] }
        for attribute in worktype["attributes"]?.list ?? [] {
            let name = attribute["name"]?.text ?? ""
            let field = "attributes.\(name)"
            let key = Self.key(name)
            // A value of a newer type is passed on as text. The cluster checks it, and refuses only that task.
            types[field] = FieldType(rawValue: attribute["type"]?.text ?? "") ?? .text
            labels.append((field, attribute["label"]?.text ?? name))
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

    static func key(_ name: String) -> String { Heading.key(name).filter { $0 != "." } }

    func fields(named name: String) -> [String] { byName[Self.key(name)] ?? [] }

    func headings(of field: String) -> [String] {
        [byColumn, byName].flatMap { $0.filter { $0.value.contains(field) }.keys.sorted() }
    }

    func isNumber(_ field: String) -> Bool { [.number, .integer, .duration].contains(types[field]) }

    /// Makes the reading of many rows with these columns faster.
    mutating func expect(columns: [String]) { for column in columns { columnKeys[column] = Self.key(column) } }

    /// Returns the fields that each column fills. The request's choice wins over the capture point's mapping, and that
    /// over a column that only has the field's name.
    func targets(of columns: [String], chosen: Mapping = [:]) -> [[String]] {
        let keys = columns.map(key(ofColumn:))
        let mapped = Set(keys.flatMap { byColumn[$0] ?? [] })
        return zip(columns, keys).map { column, key in
            let own = chosen.filter { $0.value.contains(column) }.keys.sorted()
            guard own.isEmpty else { return own }
            // The cluster decides about an undeclared attribute.
            let named = byName[key] ?? (column.hasPrefix("attributes.") ? [column] : [])
            return (byColumn[key] ?? named.filter { !mapped.contains($0) }).filter { chosen[$0] == nil }
        }
    }

    private func key(ofColumn column: String) -> String { columnKeys[column] ?? Self.key(column) }

    /// - Parameter row: an object, or the text of a line that is no valid task.
    func read(_ row: JSONValue, _ notation: Notation) -> Reading {
        var reading = Reading(errors: notation.sheet?.mistakes ?? [])
        if let line = row.text { return Reading(errors: [.init(detail: TaskFile.defect(ofLine: line))]) }
        let notation = notation.trusting { targets(of: [$0])[0].contains(where: isNumber) }
        let cells = row.cells()
        for (cell, fields) in zip(cells, targets(of: cells.map(\.name), chosen: notation.sheet?.mapping ?? [:])) {
            if fields.isEmpty, byColumn[key(ofColumn: cell.name)] == nil { reading.ignored.append(cell.name) }
            for field in fields {
                do {
                    try set(field, from: cell, in: &reading.fields, notation, replaces: false)
                } catch {
                    reading.problems[cell.name] = error.cause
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
        // A worktype can offer “N/A” as a choice.
        let isChoice = choices[field]?.contains { $0.lowercased() == cell.value.text?.lowercased() } == true
        let type = isChoice ? .text : types[field] ?? .text
        guard var value = try notation.convert(cell.value, to: type, column: cell.name) else { return }
        if let text = value.text {
            if field == Self.tag { try Self.checkTag(text) }
            if let known = choices[field], let choice = CellLabel.match(text, among: known) { value = .text(choice) }
        }
        if let added = value.list {
            var items: [JSONValue] = fields[field]?.list ?? []
            for item in added where !items.contains(item) {
                guard items.count < Self.listLimit else { throw .init(detail: "has more than \(Self.listLimit) items") }
                items.append(item)
            }
            value = .list(items)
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
        if text.contains("+"), TableCell(text).hasLostDigits {
            throw .init(detail: "has lost digits; save the value as text, not as a number")
        }
    }
}
