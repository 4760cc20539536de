import AppCore
import Foundation
import Imports
import Tables

/// Reads a file's rows as the contacts of a list.
struct ContactImporter: Importer {
    private static let commonFields: [TableField] = [.firstName, .lastName, .name, .phone, .email]

    let policy: ImportPolicy
    private var columns: [ContactList.Column]
    private var reader: ContactReader
    private let now: Date
    private var marks = WithdrawalMarks()
    /// The agents whom an owner column can name.
    var owners = StaffSheet.References()

    /// - Parameter columns: nil takes those that the file suggests.
    init(_ columns: [ContactList.Column]?, country: String?, now: Date) {
        self.now = now
        self.columns = columns ?? []
        policy = ImportPolicy(limits: ListImport.limits, country: country)
        reader = ContactReader(columns: self.columns, country: country)
    }

    var fields: [ImportField] {
        guard !columns.isEmpty else { return Self.commonFields.map { ImportField($0, label: $0.id) } }
        return columns.map { column in
            ImportField(
                TableField(column.name, [column.heading].compactMap(\.self)), label: column.heading ?? column.name,
                type: column.type == .phone ? .phone : column.type == .number ? .number : .text)
        }
    }

    /// An update replaces all values, so a column that the file lacks must be left empty on purpose.
    mutating func prepare(_ file: inout ImportFile) {
        if columns.isEmpty {
            columns = ContactList.Column.proposed(for: file)
            reader = ContactReader(columns: columns, country: file.phones.country)
            file.fields = fields
        }
        marks = WithdrawalMarks(file.table, now: now)
        let loose = file.mapping
        file.mapping = loose.filter { file.isChosen($0.key) }
        for column in unmapped(in: file) { mapByHeading(column, in: &file) }
        for column in unmapped(in: file) {
            if let found = loose[column.name]?.first, file.freeColumns.contains(found) {
                file.mapping[column.name] = [found]
            }
        }
        for column in unmapped(in: file) { mapByMeaning(column, in: &file) }
        for column in unmapped(in: file) {
            file.refuse("the file has no column “\(column.heading ?? column.name)”: map another, or leave it empty")
        }
        let numbers = columns.filter { $0.type == .number }.flatMap { file.mapping[$0.name] ?? [] }
        file.table.trust(numberColumns: Set(numbers))
        if !columns.contains(where: { [.phone, .email].contains($0.type) && file.mapping[$0.name] != [] }) {
            file.refuse("no column is chosen for phone numbers or email addresses")
        }
    }

    mutating func read(_ row: inout ImportRow) throws -> ContactReader.Contact? {
        var cells: [String?] = []
        for column in columns { cells.append(try value(of: column, in: &row)) }
        var contact: ContactReader.Contact
        do { contact = try reader.contact(of: cells) } catch {
            let name = columns.first { $0.name == error.column }.map { $0.heading ?? $0.name }
            throw RowRefusal("\(name ?? "The row") \(error.reason).", field: error.column)
        }
        for mark in marks.marks(in: row.source) { apply(mark, to: &contact, in: &row) }
        return contact
    }

    func values(of contact: ContactReader.Contact) -> [String: String] { contact.values }

    /// Removes the addresses of the refused channels. A contact without any other is stored as uncallable, so that the
    /// row also stops the contact that it replaces.
    private func apply(_ mark: WithdrawalMarks.Mark, to contact: inout ContactReader.Contact, in row: inout ImportRow) {
        let refused = contact.addresses.filter {
            ContactReader.isEmail($0) ? mark.channels.contains(.email) : mark.channels != [.email]
        }
        guard !refused.isEmpty else { return }
        guard refused.count < contact.addresses.count else {
            contact.isCallable = false
            return row.warn("withdrawn", "The contacts that this column marks are uncallable.", column: mark.column)
        }
        contact.addresses.removeAll(where: refused.contains)
        for column in columns where [.phone, .email].contains(column.type) {
            if contact.values[column.name].map(refused.contains) == true { contact.values[column.name] = nil }
        }
        row.warn(
            "addressWithdrawn", "The numbers or addresses that this column marks are left out.", column: mark.column)
    }

    private mutating func value(of column: ContactList.Column, in row: inout ImportRow) throws -> String? {
        guard let index = row.column(column.name), case let cell = row.source[index], !cell.isEmpty else { return nil }
        if column.type == .number {
            return try row.number(column.name).map { ContactReader.spelling(of: $0, written: cell.text) }
        }
        // A spreadsheet's look-up of an empty cell gives 0, and people fill a required field with zeros.
        let isZero = [.phone, .email].contains(column.type) && cell.text.utf8.allSatisfy("0 -()".utf8.contains)
        guard !isZero, let text = try row.read(column: index, TableRow.value) else {
            let treatment = column.type == .text ? "kept as text" : "stored as empty"
            row.warn("placeholder", "Placeholders such as “n/a” are \(treatment).", column: index)
            return column.type == .text ? cell.text : nil
        }
        if column.type == .phone { return try row.phone(column: index) }
        if column.type == .text, column.name == "language" { return row.language(text, at: index) }
        if column.type == .owner {
            if let agent = owners.person(named: text) { return agent }
            row.warn("unknownOwner", "Some owners are no agents, so nobody gets their contacts.", column: index)
        }
        do { return try reader.value(of: column.type == .text ? cell.text : text, as: column.type) } catch {
            throw row.refusal(column.name, error.reason)
        }
    }

    private func unmapped(in file: ImportFile) -> [ContactList.Column] {
        columns.filter { file.mapping[$0.name] == nil }
    }

    /// Two of the list's columns share one of the file's only if it has no other of that heading.
    private func mapByHeading(_ column: ContactList.Column, in file: inout ImportFile) {
        let heading = column.heading ?? column.name
        let key = Heading.key(heading)
        let all = file.table.columns
        let found =
            all.indices.filter { all[$0].name.prefix(200) == heading }
            + all.indices.filter { !key.isEmpty && [all[$0].heading, all[$0].name].map(Heading.key).contains(key) }
        if let index = found.first(where: file.freeColumns.contains) ?? found.first {
            file.mapping[column.name] = [index]
        }
    }

    /// Maps by a synonym or by the kind of values, if there is no doubt about the column.
    private func mapByMeaning(_ column: ContactList.Column, in file: inout ImportFile) {
        let table = file.table
        var found: [Int] = []
        if column.type == .text, table.headerLine != nil {
            let matches = table.match(Self.commonFields)
            let field = Self.commonFields.first { $0.matches(column.heading ?? column.name) }
            found = file.freeColumns.filter { $0 == matches[field?.id ?? ""] }
        } else if [.text, .phone, .email, .timeZone].contains(column.type) {
            found = file.freeColumns.filter {
                table.columns[$0].filledCount > 0
                    && column.type == .init(guessing: table.columns[$0], country: file.phones.country)
            }
            let wanted = unmapped(in: file).count { $0.type == column.type }
            let followsOrder = column.type != .text && Set(found.map { table.columns[$0].heading }).count == 1
            guard found.count == wanted, wanted == 1 || followsOrder else { return }
        }
        guard let index = found.first else { return }
        file.mapping[column.name] = [index]
        file.warn(
            "guessedColumn", "“\(table.columns[index].name)” is read as “\(column.heading ?? column.name)”.",
            column: index)
    }
}
