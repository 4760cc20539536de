import ConfigurationBatches
import Foundation
import JSONDocuments
import TableFiles
import Tables
import TextFiles
import YAMLDocuments

/// Turns a spreadsheet with one agent in each row into the entries of a configuration file.
struct AgentSheet {
    enum Field: String, CaseIterable {
        case id, email, name, firstName, lastName, division, skills, queues, groups
    }

    private let table: Table
    private let rows: [TableRow]
    private let marks: WithdrawalMarks
    private let columns: [Field: Int]
    private var file: CentreFile
    private var queueDivisions: Set<String> = []
    /// The divisions in the sheet that no queue has, which are often typing errors.
    private(set) var unknownDivisions: Set<String> = []
    /// Totals, error values, ids that have lost digits, and people who are marked as inactive. Their rows are left out.
    private(set) var leftovers: [Mistake] = []
    private var agentNames: [String: String] = [:]
    /// By kind.
    private var references: [String: StaffSheet.References] = [:]

    /// - Parameter chosen: the columns that the user chose for some fields.
    init(_ bytes: [UInt8], named name: String, headings chosen: [String: String], options: TableOptions) throws {
        var headings: [Field: String] = [:]
        for field in Field.allCases { headings[field] = chosen[field.rawValue] }
        let limits = TableLimits(bytes: ApplyRequest.byteLimit, rows: ApplyRequest.entryLimit)
        let fields = StaffSheet.fields + headings.values.map { TableField($0) }
        do throws(TextFileError) {
            table = try Table(bytes: bytes, fields: fields, options: options, limits: limits)
            columns = try Self.columns(of: table, headings: headings)
            rows = try table.allRows()
            guard !rows.isEmpty else { throw TextFileError("there are no rows below the header") }
        } catch {
            throw CommandFailure([Mistake(name, error)])
        }
        marks = WithdrawalMarks(table, today: Int(time(nil)) / 86_400, ofStaff: true)
        file = CentreFile(name: name)
    }

    /// Whether the people are identified by their mail addresses, with which they can sign in.
    var namesUsers: Bool {
        guard let ids = columns[.id].map({ table.columns[$0].samples }) else { return true }
        return !ids.isEmpty && ids.allSatisfy { $0.contains("@") }
    }

    /// The kinds that ``entries(given:)`` needs.
    var kinds: [String] {
        ["skills", "queues", "groups", CentreFile.members] + (columns[.id] == nil ? ["agents"] : [])
    }

    /// The decisions that the user should check, as lines for the terminal.
    var notes: [String] {
        var notes = table.warnings.map { "? " + $0.message }
        if namesUsers { notes.append("? Ids are made from the mail addresses.") }
        if namesUsers || table.match(StaffSheet.fields)["email"] != nil {
            notes.append("? No users are created. For those, use --users with the address of tandem-apps.")
        }
        let ignored = table.columns.enumerated().filter { index, column in
            !columns.values.contains(index) && (column.filledCount > 0 || !column.heading.isEmpty)
        }
        if !ignored.isEmpty { notes.append("Ignored columns: " + ignored.map(\.element.name).joined(separator: ", ")) }
        return notes
    }

    mutating func entries(given stored: [DocumentList]) -> CentreFile {
        for list in stored {
            for (id, document) in zip(list.ids, list.documents) {
                if list.kind.id == "agents" {
                    agentNames[id] = document["name"]?.text
                } else if let division = document["division"]?.text {
                    queueDivisions.insert(division)
                }
                references[list.kind.id, default: .init()].add(id: id, name: document["name"]?.text)
            }
        }
        file.sections = ["agents", CentreFile.members].map { .init(kind: $0, isList: true, file: file.name, line: 1) }
        var lines: [String: Int] = [:]
        var (assigned, joining) = (Set<String>(), [String: [YAMLNode]]())
        for row in rows {
            do { try checkForLeftovers(row) } catch {
                leftovers.append(Mistake(file.name, error))
                continue
            }
            let id: String
            do throws(TextFileError) {
                if let problem = row.problem { throw TextFileError(problem.description) }
                id = try self.id(in: row)
                if let line = lines[id] { throw TextFileError("the id “\(id)” is also in line \(line)") }
            } catch {
                refuse(row, error.reason)
                continue
            }
            lines[id] = row.line
            let body = agent(in: row)
            file.entries.append(.init(kind: "agents", id: id, body: body, place: "", file: file.name))
            guard let names = StaffSheet.items(cell(.queues, row)) else { continue }
            assigned.insert(id)
            for queue in Set(names.compactMap { resolve($0, .queues, row) }) where id.isIdentifier {
                joining[queue, default: []].append(YAMLNode(.text(id), line: row.line))
            }
        }
        addMemberLists(
            joining, of: assigned, stored: stored.first { $0.kind.id == CentreFile.members }?.documents ?? [])
        return file
    }

    private static func columns(of table: Table, headings: [Field: String]) throws(TextFileError) -> [Field: Int] {
        let missing = headings.values.filter { table.column(named: $0) == nil }
        guard missing.isEmpty else { throw table.error(missing: missing.sorted()) }
        let others = StaffSheet.fields.filter { Field(rawValue: $0.id).map { headings[$0] == nil } == true }
        let found = try table.match(others, requiring: [])
        var columns: [Field: Int] = [:]
        for field in Field.allCases { columns[field] = headings[field].flatMap(table.column) ?? found[field.rawValue] }
        guard columns[.id] ?? columns[.email] != nil else { throw table.error(missing: ["id"]) }
        if columns[.id] != nil { columns[.email] = nil }
        return columns
    }

    private func checkForLeftovers(_ row: TableRow) throws(TextFileError) {
        guard row.problem != .extraCells else { return }
        for column in columns.values.sorted() { _ = try row.read(column, TableRow.text) }
        _ = try row.read(columns[.id], TableRow.value)
        if let mark = marks.ending(in: row) { throw row.error(mark.column, WithdrawalMarks.refusal) }
    }

    private func id(in row: TableRow) throws(TextFileError) -> String {
        let column = columns[.id] ?? columns[.email]
        // “nan” and “nil” can be people.
        let isName = ["na", "nan", "nil"].contains(row[column].text)
        guard let id = isName ? row[column].text : try row.read(column, TableRow.value) else {
            throw row[column].isEmpty ? TextFileError("the id is empty") : row.error(column, "is a placeholder")
        }
        if columns[.id] != nil { return id.contains("@") ? StaffSheet.id(fromEmail: id) : id }
        guard id.contains("@") else { throw row.error(column, "must be a mail address") }
        let derived = StaffSheet.id(fromEmail: id)
        if let stored = agentNames[derived], let name = name(in: row),
            !Set(Heading.words(stored)).isSubset(of: Heading.words(name))
        {
            throw TextFileError("the id “\(derived)” belongs to “\(stored)”; add a column “id”")
        }
        return derived
    }

    private func name(in row: TableRow) -> String? {
        PersonName.full(name: cell(.name, row), first: cell(.firstName, row), last: cell(.lastName, row))
    }

    /// The `assigned` agents leave the queues that they are not `joining`. All other members stay.
    private mutating func addMemberLists(_ joining: [String: [YAMLNode]], of assigned: Set<String>, stored: [JSONValue])
    {
        var members: [String: [String]] = [:]
        for list in stored { members[list["id"]?.text ?? ""] = list["items"]?.list?.compactMap { $0["agent"]?.text } }
        for queue in Set(members.keys).union(joining.keys).sorted() {
            let (present, new) = (members[queue] ?? [], joining[queue] ?? [])
            let line = new.first?.line ?? 1
            let agents = present.filter { !assigned.contains($0) }.map { YAMLNode(.text($0), line: line) } + new
            guard Set(agents.compactMap(\.text)) != Set(present) else { continue }
            let body = CentreFile.memberList(agents, line: line)
            // An export leaves empty lists out.
            let list: JSONValue = stored.first { $0["id"]?.text == queue } ?? ["items": .list([])]
            file.entries.append(
                .init(kind: CentreFile.members, id: queue, body: body, place: "", file: file.name, expected: list))
        }
    }

    private mutating func agent(in row: TableRow) -> YAMLNode {
        var fields: [(String, YAMLNode.Content)] = []
        if let name = name(in: row) { fields.append(("name", .text(name))) }
        let division = cell(.division, row)
        if StaffSheet.clears(division) {
            fields.append(("division", .plain("null")))
        } else if !division.isEmpty, let known = spelling(of: division) {
            fields.append(("division", .text(known)))
        }
        if let skills = StaffSheet.skills(cell(.skills, row)) {
            fields.append(("skills", .list(skills.compactMap { skill($0.name, proficiency: $0.proficiency, row) })))
        }
        if let groups = StaffSheet.items(cell(.groups, row)) {
            let ids = groups.compactMap { resolve($0, .groups, row) }
            fields.append(("groups", .list(ids.map { YAMLNode(.text($0), line: row.line) })))
        }
        return Self.mapping(fields, row)
    }

    /// Spreadsheets capitalize words, and “North” must not become a second division beside “north”.
    /// Returns nil for a placeholder; “NA” can be North America.
    private mutating func spelling(of division: String) -> String? {
        if queueDivisions.contains(division) { return division }
        let matches = Array(queueDivisions.filter { $0.lowercased() == division.lowercased() })
        if matches.count == 1 { return matches[0] }
        if TableCell(division).isPlaceholder, division.lowercased() != "na" { return nil }
        unknownDivisions.insert(division)
        return division
    }

    private mutating func skill(_ name: String, proficiency: String?, _ row: TableRow) -> YAMLNode? {
        guard let id = resolve(name, .skills, row) else { return nil }
        var fields: [(String, YAMLNode.Content)] = [("skill", .text(id))]
        if let proficiency { fields.append(("proficiency", .plain(proficiency))) }
        return Self.mapping(fields, row)
    }

    private mutating func resolve(_ name: String, _ field: Field, _ row: TableRow) -> String? {
        do {
            return try references[field.rawValue, default: .init()].id(of: name)
        } catch {
            refuse(row, "\(field): “\(name)” \(error)")
            return nil
        }
    }

    private mutating func refuse(_ row: TableRow, _ text: String) {
        file.mistakes.append(Mistake(file.name, row.line, text))
    }

    private func cell(_ field: Field, _ row: TableRow) -> String {
        row[columns[field]].text.precomposedStringWithCanonicalMapping
    }

    private static func mapping(_ fields: [(String, YAMLNode.Content)], _ row: TableRow) -> YAMLNode {
        YAMLNode(.mapping(fields.map { .init($0, YAMLNode($1, line: row.line), line: row.line) }), line: row.line)
    }
}
