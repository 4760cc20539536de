import ConfigurationBatches
import Foundation
import JSONDocuments
import TextFiles
import YAMLDocuments

/// Turns a spreadsheet with one agent in each row into the entries of a configuration file.
struct AgentSheet {
    enum Field: String, CaseIterable {
        case id, name, firstName, lastName, division, skills, queues, groups
    }

    /// The kinds that ``entries(given:)`` needs.
    static let kinds = ["skills", "queues", "groups", CentreFile.members]
    private static let clear = "(none)"

    private let table: CSVTable
    private let headings: [Field: String]
    private var file: CentreFile
    private var queueDivisions: Set<String> = []
    /// The divisions in the sheet that no queue has, which are often typing errors.
    private(set) var unknownDivisions: Set<String> = []
    /// For each kind, the ids that a lower-case id or name can mean.
    private var references: [String: [String: Set<String>]] = [:]

    init(_ bytes: [UInt8], named name: String, headings: [Field: String]) throws {
        let required = Set(headings.values).union([headings[.id] ?? Field.id.rawValue]).sorted()
        do {
            table = try CSVTable(bytes: bytes, required: required, limits: .init(rows: ApplyRequest.entryLimit))
        } catch {
            throw CommandFailure([Mistake(name, error)])
        }
        guard !table.rows.isEmpty else {
            throw CommandFailure([Mistake(name, nil, "there are no rows below the header")])
        }
        (self.headings, file) = (headings, CentreFile(name: name))
    }

    var ignoredColumns: [String] {
        let known = Set(Field.allCases.map { CSVTable.key(of: heading($0)) })
        return table.columns.filter { !$0.isEmpty && !known.contains(CSVTable.key(of: $0)) }
    }

    mutating func entries(given stored: [DocumentList]) -> CentreFile {
        for list in stored {
            for (id, document) in zip(list.ids, list.documents) {
                if let division = document["division"]?.text { queueDivisions.insert(division) }
                for name in [id, document["name"]?.text ?? id] {
                    references[list.kind.id, default: [:]][name.lowercased(), default: []].insert(id)
                }
            }
        }
        file.sections = ["agents", CentreFile.members].map { .init(kind: $0, isList: true, file: file.name, line: 1) }
        var lines: [String: Int] = [:]
        var (assigned, joining) = (Set<String>(), [String: [YAMLNode]]())
        for row in table.rows {
            let id = cell(.id, row)
            guard !id.isEmpty, lines[id] == nil else {
                refuse(row, lines[id].map { "the id “\(id)” is also in line \($0)" } ?? "the id is empty")
                continue
            }
            lines[id] = row.line
            let body = agent(in: row)
            file.entries.append(.init(kind: "agents", id: id, body: body, place: "", file: file.name))
            guard let names = items(.queues, row) else { continue }
            assigned.insert(id)
            for queue in Set(names.compactMap { resolve($0, .queues, row) }) where id.isIdentifier {
                joining[queue, default: []].append(YAMLNode(.text(id), line: row.line))
            }
        }
        addMemberLists(
            joining, of: assigned, stored: stored.first { $0.kind.id == CentreFile.members }?.documents ?? [])
        return file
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
            file.entries.append(.init(kind: CentreFile.members, id: queue, body: body, place: "", file: file.name))
        }
    }

    private mutating func agent(in row: CSVRow) -> YAMLNode {
        var fields: [(String, YAMLNode.Content)] = []
        let parts = [cell(.firstName, row), cell(.lastName, row)].filter { !$0.isEmpty }
        let name = cell(.name, row).isEmpty ? parts.joined(separator: " ") : cell(.name, row)
        if !name.isEmpty {
            fields.append(("name", .text(name.split(whereSeparator: \.isWhitespace).joined(separator: " "))))
        }
        let division = cell(.division, row)
        if !division.isEmpty {
            fields.append(
                ("division", division.lowercased() == Self.clear ? .plain("null") : .text(spelling(of: division))))
        }
        if let skills = items(.skills, row) { fields.append(("skills", .list(skills.compactMap { skill($0, row) }))) }
        if let groups = items(.groups, row) {
            let ids = groups.compactMap { resolve($0, .groups, row) }
            fields.append(("groups", .list(ids.map { YAMLNode(.text($0), line: row.line) })))
        }
        return Self.mapping(fields, row)
    }

    /// Spreadsheets capitalize words, and “North” must not become a second division beside “north”.
    private mutating func spelling(of division: String) -> String {
        if queueDivisions.contains(division) { return division }
        let matches = Array(queueDivisions.filter { $0.lowercased() == division.lowercased() })
        if matches.count == 1 { return matches[0] }
        unknownDivisions.insert(division)
        return division
    }

    private mutating func skill(_ item: String, _ row: CSVRow) -> YAMLNode? {
        let colon = item.lastIndex { $0 == ":" || $0 == "=" }
        guard let id = resolve(Self.trimmed(item[..<(colon ?? item.endIndex)]), .skills, row) else { return nil }
        var fields: [(String, YAMLNode.Content)] = [("skill", .text(id))]
        if let colon { fields.append(("proficiency", .plain(Self.trimmed(item[colon...].dropFirst())))) }
        return Self.mapping(fields, row)
    }

    /// Splits a cell at semicolons, commas, bars and line breaks. Returns `nil` for an empty cell.
    private func items(_ field: Field, _ row: CSVRow) -> [String]? {
        var text = cell(field, row)
        if text.lowercased() == Self.clear { return [] }
        if field == .skills, text.contains(",") { text.replace(/([:=]\s*\d),(?=\d+\s*(?:[;,|\n]|$))/) { "\($0.1)." } }
        let items = text.split { ";,|\n".contains($0) }.map(Self.trimmed).filter { !$0.isEmpty }
        return items.isEmpty ? nil : items
    }

    /// Finds a skill, queue or group by its id, or else by its id or name in any case.
    private mutating func resolve(_ name: String, _ field: Field, _ row: CSVRow) -> String? {
        let ids = references[field.rawValue]?[name.lowercased()] ?? []
        if ids.contains(name) { return name }
        if ids.count == 1 { return ids.first }
        let reason = ids.isEmpty ? "does not exist" : "could be \(ids.sorted().joined(separator: " or ")); write the id"
        refuse(row, "\(heading(field)): “\(name)” \(reason)")
        return nil
    }

    private mutating func refuse(_ row: CSVRow, _ text: String) {
        file.mistakes.append(Mistake(file.name, row.line, text))
    }

    private func heading(_ field: Field) -> String { headings[field] ?? field.rawValue }

    private func cell(_ field: Field, _ row: CSVRow) -> String {
        row[heading(field)].precomposedStringWithCanonicalMapping
    }

    private static func trimmed(_ text: Substring) -> String { text.trimmingCharacters(in: .whitespaces) }

    private static func mapping(_ fields: [(String, YAMLNode.Content)], _ row: CSVRow) -> YAMLNode {
        YAMLNode(.mapping(fields.map { .init($0, YAMLNode($1, line: row.line), line: row.line) }), line: row.line)
    }
}
