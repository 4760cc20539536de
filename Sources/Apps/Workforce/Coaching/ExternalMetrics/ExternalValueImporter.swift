import AppCore
import Foundation
import Imports
import Planning
import Tables

/// Reads the values of an external metric from a table.
struct ExternalValueImporter: Importer {
    let fields: [ImportField]
    let policy = ImportPolicy(limits: TableLimits(bytes: 16 << 20, rows: 100_000))
    private let actions: ExternalValueActions
    /// The zone of times without an offset. Without it, they count for their date.
    private let zone: TimeZone?
    private var lines: [String: Int] = [:]
    private var marks = WithdrawalMarks()

    init(_ actions: ExternalValueActions, zone: TimeZone?) {
        self.actions = actions
        self.zone = zone
        let agent = ["agent id", "agent email", "agent name", "employee", "username", "user", "owner", "sales rep"]
        fields = [
            ImportField(TableField("agent", agent + ["Mitarbeiter", "agente"]), label: "Agent", isRequired: true),
            ImportField(
                TableField("date", ["day", "timestamp", "date time", "close date", "time", "Datum", "fecha"]),
                label: "Date or time", type: .date, isRequired: true),
            ImportField(
                TableField("value", [actions.metric.name, "amount", "result", "score", "Wert", "Betrag", "valor"]),
                label: "Value", type: actions.metric.unit == .seconds ? .duration : .number, isRequired: true),
            ImportField(
                TableField("id", ["record id", "order id", "order number", "transaction id", "opportunity id"]),
                label: "Record id"),
        ]
    }

    mutating func prepare(_ file: inout ImportFile) { marks = WithdrawalMarks(file.table, among: file.freeColumns) }

    mutating func read(_ row: inout ImportRow) throws -> ExternalValue? {
        try row.requireActive(marks)
        let name = try row.required("agent", row.text("agent"))
        let (date, time) = try moment(of: row)
        let number = try number(in: &row)
        guard abs(number) <= ExternalValue.sizeLimit else { throw row.refusal("value", "must be within a billion") }
        let id = row.column("id") == nil ? nil : try row.required("id", row.value("id"))
        guard id?.count ?? 0 <= ExternalValue.idLimit else {
            throw row.refusal("id", "has more than \(ExternalValue.idLimit) characters")
        }
        var value = ExternalValue(id: id, agent: name, date: date, time: time, value: number)
        let agent = actions.agent(named: name)
        if let objection = actions.objection(to: value, agent: agent) { throw RowRefusal(objection) }
        value.agent = agent ?? name
        if let line = lines[value.key] {
            guard id == nil else { throw row.refusal("id", "is also in line \(line)") }
            let result = actions.metric.aggregation == .sum ? "added up" : "averaged"
            row.warn("combined", "Rows of one agent and date are \(result), and replace that date's earlier value.")
        } else {
            lines[value.key] = row.line
        }
        return value
    }

    func values(of record: ExternalValue) -> [String: String] {
        var values = ["agent": record.agent, "value": String(format: "%.12g", record.value)]
        values["date"] = record.date?.description ?? record.moment.formatted(.iso8601)
        values["id"] = record.id
        return values
    }

    private func number(in row: inout ImportRow) throws -> Double {
        guard actions.metric.unit != .seconds else { return try row.required("value", row.duration("value")) }
        let number = try row.required("value", row.number("value"))
        let isPercentage = row.source[row.column("value")].text.contains("%")
        guard actions.metric.unit == .percent else {
            if isPercentage { throw row.refusal("value", "is a percentage, and the metric's unit is not") }
            return number
        }
        if !isPercentage, number > 0, number < 1 {
            row.warn("fraction", "Rates are read in percent, so 0.85 is less than 1 %. Write 85 or 85%.")
        }
        return isPercentage ? (number * 1e10).rounded() / 1e8 : number
    }

    private func moment(of row: ImportRow) throws -> (LocalDate?, Date?) {
        let written = try row.required("date", row.date("date"))
        guard let date = LocalDate(year: written.year, month: written.month, day: written.day) else {
            throw row.refusal("date", "must be a date such as 2027-01-31")
        }
        guard let seconds = written.seconds, let source = written.offset.flatMap(TimeZone.init(secondsFromGMT:)) ?? zone
        else { return (date, nil) }
        guard let time = date.time(atMinute: seconds / 60, in: source) else {
            throw row.refusal("date", "is no time in \(source.identifier)")
        }
        return (nil, time + Double(seconds % 60))
    }
}
