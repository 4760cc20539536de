import AppCore
import Imports
import JSONDocuments
import PhoneNumbers
import Tables

/// Maps a table's columns to the fields of tasks, and reads each row as the worker will.
struct TaskImporter: Importer {
    struct Record: Sendable {
        let line: Int
        let fields: JSONValue
        /// Whether an earlier row has its tag.
        let isRepeated: Bool
    }

    private static let phone = "customer.phone"

    let policy: ImportPolicy
    /// The columns that the request chose.
    private(set) var mapping: TaskShape.Mapping = [:]
    private let point: CapturePoint
    private let hasWorktype: Bool
    private var shape: TaskShape
    /// The columns of the tag and the customer, which are used before the row is classified.
    private var keyColumns: Set<Int> = []
    private var tags: Set<String> = []
    /// Of the columns that fill no field. A task can well be about a blocked card or an inactive account.
    private var marks = WithdrawalMarks()

    /// - Parameter shape: nil if the worktype cannot be read now.
    init(_ point: CapturePoint, shape: TaskShape?, country: String?, limits: TableLimits) {
        self.point = point
        self.shape = shape ?? TaskShape(columns: point.columns)
        hasWorktype = shape != nil
        policy = ImportPolicy(
            limits: limits, country: country,
            defaults: TableOptions(decimalMark: point.decimalMark, dateOrder: point.dateOrder),
            refusal: TaskFile.unreadable)
    }

    var fields: [ImportField] {
        shape.labels.map { field, label in
            let type = shape.types[field] ?? .text
            let kind: ImportField.Kind =
                switch type {
                case .number, .integer: .number
                case .date, .dateTime, .deadline: .date
                case .duration: .duration
                case .text, .boolean, .choice, .url, .skills, .links: field == Self.phone ? .phone : .text
                }
            return ImportField(
                TableField(field, shape.headings(of: field)), label: label, type: kind, isRequired: field == "name",
                isRepeatable: type == .skills || type == .links || field == "addPriority")
        }
    }

    /// The capture point's rules replace the usual matching of headings, because the worker applies those.
    mutating func prepare(_ file: inout ImportFile) {
        let names = file.table.columns.map(\.name)
        for (field, columns) in file.mapping where file.isChosen(field) { mapping[field] = columns.map { names[$0] } }
        shape.expect(columns: names)
        // Each row stores the mapping, so it leaves out what changes nothing.
        let usual = shape.targets(of: names)
        let isUsual = shape.targets(of: names, chosen: mapping).map { Set($0) } == usual.map { Set($0) }
        let chosen = Set(mapping.keys)
        mapping = mapping.filter { !isUsual && (!$0.value.isEmpty || usual.joined().contains($0.key)) }
        file.mapping = [:]
        for (column, targets) in shape.targets(of: names, chosen: mapping).enumerated() {
            for field in targets { file.mapping[field, default: []].append(column) }
            if targets.contains(where: { $0 == TaskShape.tag || $0.hasPrefix("customer.") }) {
                keyColumns.insert(column)
            }
        }
        let undeclared = chosen.union(file.mapping.keys).filter { shape.types[$0] == nil }.sorted()
        file.fields += undeclared.filter(names.contains).map { ImportField(TableField($0), label: $0) }
        if hasWorktype {
            marks = WithdrawalMarks(file.table, among: file.freeColumns)
            file.table.trust(numberColumns: Set(file.mapping.filter { shape.isNumber($0.key) }.values.joined()))
        }
        if file.mapping["name"] == nil, let expected = point.columns.first(where: { $0.field == "name" }) {
            file.refuse("the capture point takes a task's name from the column “\(expected.column)”")
        }
        if file.mapping[TaskShape.tag] == nil {
            file.warn("noExternalTag", "No column is the external tag, so a second import would double the tasks.")
        }
        if file.table.rowCount == 0 { file.refuse(TaskFile.noTasks) }
    }

    mutating func read(_ row: inout ImportRow) throws -> Record? {
        let task = stored(row.source, in: row.file)
        let reading = shape.read(task.input, task.notation)
        if reading.errors.count == 1, let (column, problem) = reading.problems.first {
            // The shared wording also marks an ambiguous column in the report.
            let position = row.file.table.columns.firstIndex { $0.name == column }
            let _: Bool? = try row.read(column: position) { _ in { _ in throw problem } }
        }
        if hasWorktype, let phone = reading.fields[Self.phone]?.text, PhoneReading(phone, country: nil).number == nil {
            row.warn(
                "unreadPhone", "Invalid and ambiguous phone numbers stay as written, and link no customer.",
                column: row.column(Self.phone))
        }
        return try record(of: reading, line: row.line)
    }

    mutating func record(of row: TaskFile.Row) throws(RowRefusal) -> Record {
        try record(of: shape.read(row.input, row.notation), line: row.line)
    }

    func values(of record: Record) -> [String: String] {
        Dictionary(record.fields.shown.map { ($0.field, $0.value) }) { first, _ in first }
    }

    /// Returns a row in the form in which it waits for the worker.
    func stored(_ row: TableRow, in file: ImportFile) -> TaskFile.Row {
        let columns = file.table.columns
        var sheet = Notation.Sheet(mapping: mapping)
        var cells: [JSONValue.Member] = []
        if let problem = row.problem { sheet.mistakes.append(.init(detail: problem.description)) }
        if let mark = marks.ending(in: row) {
            sheet.mistakes.append(.init(detail: row.error(mark.column, WithdrawalMarks.refusal).reason))
        }
        for (index, column) in columns.enumerated() {
            let cell = row[index]
            var text = cell.textShowingDamage
            if index == columns.count - 1, row.cells.count > columns.count {
                text = row.cells[index...].map(\.text).joined(separator: String(file.table.origin.delimiter ?? ","))
            } else if keyColumns.contains(index), case .success(let key) = Result(catching: { try row.value(index) }) {
                text = key ?? ""
                if let key, file.mapping[Self.phone]?.contains(index) == true {
                    text = phone(key, file.phones.read(key, at: index, of: row), mistakes: &sheet.mistakes)
                }
            }
            guard !text.isEmpty else { continue }
            cells.append(.init(column.name, .text(text)))
            if text.utf8.contains(where: { (0x30...0x39).contains($0) }) {
                sheet.columns[column.name] = column.notation
            }
            if case .number(let number) = cell.kind { sheet.numbers[column.name] = number }
        }
        return TaskFile.Row(
            line: row.line, input: .object(cells), notation: Notation(timeZone: point.timeZone, sheet: sheet))
    }

    /// Only a number that a spreadsheet has damaged fails its task. An agent can make sense of other text.
    private func phone(_ text: String, _ reading: PhoneReading, mistakes: inout [CapturedTask.Mistake]) -> String {
        do {
            let number = try reading.get()
            // Without the cluster, the country is unknown.
            return hasWorktype ? number.e164 : text
        } catch {
            guard [.calculated, .rounded, .date].contains(error) else { return text }
            mistakes.append(.init(field: Self.phone, detail: "“\(text.prefix(60))” \(error)"))
            return text
        }
    }

    private mutating func record(of reading: TaskShape.Reading, line: Int) throws(RowRefusal) -> Record {
        guard reading.errors.isEmpty else { throw RowRefusal(reading.errors) }
        let isRepeated = reading.fields[TaskShape.tag]?.text.map { !tags.insert($0).inserted } ?? false
        return Record(line: line, fields: reading.fields, isRepeated: isRepeated)
    }
}

extension RowRefusal {
    init(_ mistakes: [CapturedTask.Mistake]) {
        self.init(mistakes.map(\.text).joined(separator: "; "), field: mistakes.first?.field)
    }
}
