import AppCore
import Database
import JSONDocuments
import Tables

/// The entrance for the tasks of one source: how to read them, and how to classify them.
struct CapturePoint: ConfigurationKind {
    enum OnFailure: String, Choice {
        case `continue`, hold
    }

    struct Column: APIModel {
        static let schemaName = "CaptureColumn"
        static let rules: [String: FieldRule] = [
            "column": FieldRule(.text(1...TaskFile.columnNameLimit), note: "A CSV header, or a JSON path with dots."),
            "field": FieldRule(.text(1...80), note: "A field or attribute. Without one, the column is ignored."),
        ]
        let column: String
        let field: String?
    }

    struct Lookup: APIModel {
        static let schemaName = "CaptureLookup"
        static let rules: [String: FieldRule] = [
            "action": FieldRule(.identifier, references: "data-actions"),
            "inputs": FieldRule(.text(1...2_000), note: "A template for each input.", standard: [:], count: 0...50),
            "outputs": FieldRule(.text(1...80), note: "The field that each output sets.", standard: [:], count: 0...50),
            "timeoutSeconds": FieldRule(.number(0.1...20, step: nil), note: "For each attempt.", standard: 2),
            "retries": FieldRule(.integer(0...3), standard: 1), "onFailure": FieldRule(standard: "continue"),
        ]
        let action: String
        let inputs: [String: String]
        let outputs: [String: String]
        let timeoutSeconds: Double
        let retries: Int
        let onFailure: OnFailure
    }

    struct Table: APIModel {
        static let schemaName = "CaptureTable"
        static let rules: [String: FieldRule] = [
            "table": FieldRule(.identifier, references: "decision-tables"),
            "onFailure": FieldRule(standard: "continue"),
        ]
        let table: String
        let onFailure: OnFailure
    }

    static let timeZonePath = ["timeZone"]
    static let info = KindInfo(
        path: "capture-points", title: "Capture points", singular: "capture point",
        description: "Take in tasks from a source system or a file, and classify them.",
        read: .readCapturePoints, write: .manageCapturePoints, isShared: false)
    static let dependentFields = ["columns/*/field", "lookups/*/inputs/*"]
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...200)), "description": FieldRule(.text(1...1_000)),
        "division": FieldRule(.identifier, note: "Without one, only users of all divisions can use it."),
        "worktype": FieldRule(.identifier, references: "worktypes"),
        "columns": FieldRule(note: "Only for columns that are not named like a field.", standard: [], count: 0...100),
        "dateOrder": FieldRule(note: "How to read 03/02/2027. By default a column's other dates must show it."),
        "decimalMark": FieldRule(note: "How to read 1,234. By default a column's other numbers must show it."),
        "timeZone": FieldRule.timeZone("For times without an offset."),
        "lookups": FieldRule(standard: [], count: 0...8), "tables": FieldRule(standard: [], count: 0...8),
    ]

    let name: String
    let description: String?
    let division: String?
    let worktype: String
    let columns: [Column]
    var dateOrder: DateOrder?
    var decimalMark: DecimalMark?
    var timeZone: String
    let lookups: [Lookup]
    let tables: [Table]

    var newValues: [String] { dateOrder == .yearFirst ? ["/dateOrder"] : [] }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var check = CapturePointCheck(self, services)
        return try await check.run()
    }

    /// Tasks that have no item yet follow a change of the worktype, and prevent a deletion.
    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let old, old.worktype != new?.worktype || old.division != new?.division else { return }
        let waiting: SQL = "point = \(id) AND state IN ('pending', 'held')"
        if let new, new.division == old.division {
            try await transaction.query(
                "UPDATE captured_tasks SET worktype = \(new.worktype), fields = NULL WHERE \(sql: waiting)")
        } else if try await !transaction.query("SELECT FROM captured_tasks WHERE \(sql: waiting) LIMIT 1").isEmpty {
            throw Problem.conflict(
                "The capture point has pending or held tasks. Release or discard them first. Nothing changed.")
        }
    }
}
