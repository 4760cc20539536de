import AppCore
import Foundation
import Imports
import JSONDocuments
import MailAddresses
import PhoneNumbers
import Tables

/// Reads a customer from each row, and refuses rows that contradict earlier ones.
struct CustomerImporter: Importer {
    struct Record: Sendable {
        let line: Int
        let name: WrittenName?
        let identity: CustomerIdentity
        var segment: String?
        var attributes: [String: String] = [:]
        /// Identifiers that an earlier row gives to another person. They do not select this row's customer.
        var shared: Set<CustomerIdentity.Identifier> = []

        /// The identifiers by which its customer is looked up.
        var keys: [CustomerIdentity.Identifier] {
            let own = identity.identifiers.filter { !shared.contains($0) }
            return own.isEmpty ? identity.identifiers : own
        }
    }

    private static let attributePrefix = "attributes."
    private static let attributeLimit = 100
    /// A plain “ID” is often only the number of the row.
    private static let externalID = TableField(
        "externalId",
        ["customer id", "customer number", "customer no", "contact id", "crm id", "identifier"]
            + ["Kundennummer", "Kundennr"])
    /// Words of headings such as “Owner email” and “Phone opt-out”, whose values are not the customer's addresses.
    private static let foreignWords = Set(
        """
        owner manager agent assistant asst rep representative advisor emergency spouse referrer by store branch \
        opt consent status type verified bounced date count extension ext fax label display domain betreuer berater
        """.split(separator: " ").map(String.init))
    private static let schema = Schema.object([
        .optional("name", .text(1...500)), .optional("segment", .identifier),
        .optional("attributes", .map(.free(1...64), .text(0...4_096), maximum: attributeLimit)),
    ])

    let fields = [
        ImportField(externalID, label: "External ID"), ImportField(.name, label: "Name"),
        ImportField(.firstName, label: "First name"), ImportField(.lastName, label: "Last name"),
        ImportField(.email, label: "Email", isRepeatable: true),
        ImportField(.phone, label: "Phone", type: .phone, isRepeatable: true),
        ImportField(TableField("handle"), label: "Handle", isRepeatable: true),
        ImportField(TableField("segment"), label: "Segment"),
        ImportField(TableField("attributes"), label: "Attributes", isRepeatable: true),
    ]
    let policy: ImportPolicy
    private let now: Date
    private var labels: ProfileLabels
    private var marks = WithdrawalMarks()
    /// The first row with each identifier, and a hash of its other values.
    private var earlier: [CustomerIdentity.Identifier: (line: Int, identity: CustomerIdentity, hash: Int)] = [:]

    init(country: String?, labels: ProfileLabels, now: Date) {
        self.labels = labels
        self.now = now
        policy = ImportPolicy(limits: TableLimits(bytes: 32 << 20, rows: 100_000), country: country)
    }

    mutating func prepare(_ file: inout ImportFile) {
        let columns = file.table.columns
        for field in ["email", "phone"] where !file.isChosen(field) {
            file.mapping[field]?.removeAll { index in
                let heading = columns[index].heading
                return !Self.foreignWords.isDisjoint(with: Heading.words(heading)) || PhoneLayout.namesCode(heading)
                    || heading.hasPrefix(Self.attributePrefix) || [.boolean, .date].contains(columns[index].content)
            }
        }
        if !file.isChosen("attributes") {
            let named = file.freeColumns.filter { columns[$0].name.hasPrefix(Self.attributePrefix) }
            file.mapping["attributes"] = named
        }
        marks = WithdrawalMarks(file.table, among: file.freeColumns, now: now)
        if CustomerIdentity.Kind.allCases.allSatisfy({ file.mapping[$0.rawValue]?.first == nil }) {
            file.refuse("the file needs a column with an email address, a phone number, a handle or an external id")
        }
        if file.table.rowCount == 0 { file.refuse("the file has no customers") }
    }

    mutating func read(_ row: inout ImportRow) throws -> Record? {
        try row.requireActive(marks)
        for mark in marks.marks(in: row.source) {
            row.warn(
                "optOutIgnored", "Customers hold no opt-outs. Import the file as consent records too.",
                column: mark.column)
        }
        let segment = try labels.segment(in: &row)
        let name = try WrittenName(in: row)
        var record = try Record(
            line: row.line, name: name, identity: identity(in: row, name: name), segment: segment)
        for column in row.columns("attributes") {
            let heading = String(row.file.table.columns[column].name.trimmingPrefix(Self.attributePrefix))
            let name = Heading.key(heading) == "language" ? "language" : labels.attribute(named: heading)
            let text = row.source[column].text
            // “None” can be a plan or an allergy.
            let word = text.allSatisfy(\.isLetter) && text != "NULL" ? text.nonBlank : nil
            guard let value = try row.read(column: column, TableRow.value) ?? word else { continue }
            record.attributes[name] = labels.value(value, ofAttribute: name, at: column, in: &row)
        }
        let profile = JSONValue.fields([
            "name": record.identity.name.map(JSONValue.text), "segment": record.segment.map(JSONValue.text),
            "attributes": .object(record.attributes.sorted(by: <).map { .init($0, .text($1)) }),
        ])
        let problems = Self.schema.problems(of: profile)
        guard problems.isEmpty else { throw RowRefusal(problems) }
        let hash = profile.encodedText.hashValue
        for identifier in record.identity.identifiers {
            guard let first = earlier[identifier] else { continue }
            if first.identity == record.identity, first.hash == hash {
                row.warn("repeatedRow", "Rows that repeat an earlier one are left out.")
                return nil
            }
            guard record.identity.relation(to: first.identity) == .other else {
                throw RowRefusal(
                    "Line \(first.line) also has \(identifier.value). Join the rows, or give each an external id.",
                    field: identifier.kind.rawValue)
            }
            record.shared.insert(identifier)
        }
        for identifier in record.identity.identifiers where earlier[identifier] == nil {
            earlier[identifier] = (row.line, record.identity, hash)
        }
        return record
    }

    func values(of record: Record) -> [String: String] {
        var values = ["attributes": record.attributes.sorted(by: <).map { "\($0): \($1)" }.joined(separator: "; ")]
        values["name"] = record.identity.name
        values["segment"] = record.segment
        for kind in CustomerIdentity.Kind.allCases {
            values[kind.rawValue] = record.identity[kind].joined(separator: "; ")
        }
        return values.filter { !$0.value.isEmpty }
    }

    private func identity(in row: ImportRow, name: WrittenName?) throws -> CustomerIdentity {
        var identity = CustomerIdentity(name: name?.text, hasPartialName: name?.isPartial == true)
        for kind in CustomerIdentity.Kind.allCases {
            for column in row.columns(kind.rawValue) {
                for value in try values(of: kind, at: column, in: row) where !identity[kind].contains(value) {
                    guard value.utf8.count <= 320, identity[kind].count < CustomerIdentity.identifiersOfAKind else {
                        throw row.refusal(column: column, "exceeds 12 identifiers of a kind, with 320 bytes each")
                    }
                    identity.identifiers.append(.init(kind: kind, value: value))
                }
            }
        }
        guard !identity.identifiers.isEmpty else {
            throw RowRefusal("The row has no email address, phone number, handle or external id.")
        }
        return identity
    }

    /// A cell can list several addresses or numbers. Google Contacts separates them with `:::`.
    private func values(of kind: CustomerIdentity.Kind, at column: Int, in row: ImportRow) throws -> [String] {
        guard let text = try row.read(column: column, TableRow.value) else { return [] }
        let parts = StaffSheet.items(text.replacing(":::", with: ";")) ?? []
        switch kind {
        case .externalId, .handle: return [text]
        case .email:
            if let address = MailAddress(text) { return [address.canonical] }
            let addresses = parts.compactMap { MailAddress($0)?.canonical }
            guard addresses.count == parts.count else { throw row.refusal(column: column, "is no email address") }
            return addresses
        case .phone:
            let numbers = parts.compactMap { row.file.phones.read($0, at: column, of: row.source).number?.e164 }
            return try numbers.count == parts.count ? numbers : row.phone(column: column).map { [$0] } ?? []
        }
    }
}
