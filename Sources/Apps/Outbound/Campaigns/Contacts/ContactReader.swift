import AppCore
import Channels
import Foundation
import Imports
import JSONDocuments
import MailFormat
import PhoneNumbers
import Tables

/// Checks the values of a contact, and gives each its one spelling.
package struct ContactReader: Sendable {
    package struct Refusal: Error, Equatable {
        package let column: String?
        /// Follows the column's name.
        package let reason: String
    }

    package struct Contact: Equatable, Sendable {
        /// The key column's value, or else a digest of all values.
        package let key: String
        /// Without the empty ones.
        package var values: [String: String]
        package var addresses: [String]
        /// False if its file marks it as unsubscribed, blocked or inactive.
        var isCallable = true
    }

    static let textLimit = 1_600
    private static let keyLimit = 200
    private static let zonesByKey = Dictionary(
        (TimeZone.knownTimeZoneIdentifiers + ["UTC"]).filter(TimeZone.isName).map { (Heading.key($0), $0) }
    ) { first, _ in first }
    /// For values that come without a column.
    private static let notation = CellNotation(usualMark: .point)

    private let columns: [ContactList.Column]
    private let country: String?
    /// By their written forms.
    private var zones: [String: String] = [:]

    package init(_ list: ContactList, country: String?) { self.init(columns: list.columns, country: country) }

    init(columns: [ContactList.Column], country: String?) {
        self.columns = columns
        self.country = country
    }

    /// - Parameter cell: returns the text for a column's position in the list.
    package mutating func read(_ cell: (Int) -> String) throws(Refusal) -> Contact {
        var cells: [String?] = []
        for (index, column) in columns.enumerated() {
            let text = cell(index)
            do { cells.append(text.isEmpty ? nil : try value(of: text, as: column.type)) } catch {
                throw Refusal(column: column.name, reason: "is “\(text.prefix(60))”, which \(error.reason)")
            }
        }
        return try contact(of: cells)
    }

    /// - Parameter cells: the checked value of each column.
    func contact(of cells: [String?]) throws(Refusal) -> Contact {
        var values: [String: String] = [:]
        var addresses: [String] = []
        var all = ""
        var key: String?
        for (column, value) in zip(columns, cells) {
            guard let value else {
                if column.type == .key { throw Refusal(column: column.name, reason: "is empty, but is the key") }
                continue
            }
            values[column.name] = value
            all += "\(column.name)\0\(value)\0"
            if column.type == .key { key = value }
            if column.type == .phone || column.type == .email { addresses.append(value) }
        }
        guard !addresses.isEmpty else {
            let first = columns.first { $0.type == .phone || $0.type == .email }?.name
            throw Refusal(column: first, reason: "is empty, and the contact has no other number or address")
        }
        return Contact(key: key ?? String(all.digest.prefix(32)), values: values, addresses: addresses)
    }

    /// Reads a phone number or an email address.
    package static func address(_ text: String, country: String?) throws(Refusal) -> String {
        try isEmail(text) ? email(text) : phone(text, country: country)
    }

    /// Returns every address that the text can mean, and at least one.
    static func readings(of text: String, country: String?) throws(Refusal) -> [String] {
        let numbers = isEmail(text) ? [] : PhoneReading(toBlock: text, country: country).candidates
        return numbers.isEmpty ? [try address(text, country: country)] : numbers.map(\.e164)
    }

    /// A SIP URI has an @ too.
    static func isEmail(_ text: String) -> Bool {
        text.utf8.contains(UInt8(ascii: "@")) && (!text.contains(":") || text.lowercased().hasPrefix("mailto:"))
    }

    package static func phone(_ text: String, country: String?) throws(Refusal) -> String {
        do { return try PhoneReading(inRequest: text, country: country).get().e164 } catch {
            throw refusal(error.detail(in: country))
        }
    }

    package static func email(_ text: String) throws(Refusal) -> String {
        var bare = text.hasSuffix(">") ? String(text.drop { $0 != "<" }.dropFirst().dropLast()) : text
        if bare.prefix(7).lowercased() == "mailto:" { bare.removeFirst(7) }
        // With a soft hyphen or another invisible mark of copied text, the address would match no other.
        bare.unicodeScalars.removeAll {
            !$0.isASCII && $0.properties.generalCategory == .format && !$0.properties.isJoinControl
        }
        guard text.count(where: { $0 == "@" }) == 1, let address = HeaderText.address(bare),
            address.drop(while: { $0 != "@" }).contains(".")
        else { throw refusal("is not one email address") }
        return address
    }

    mutating func value(of text: String, as type: ContactList.Column.Kind) throws(Refusal) -> String {
        let limit = type == .key ? Self.keyLimit : Self.textLimit
        guard text.utf8.count <= limit || text.unicodeScalars.count <= limit else {
            throw Self.refusal("is longer than \(limit) characters")
        }
        switch type {
        case .text: return text
        case .phone: return try Self.phone(text, country: country)
        case .email: return try Self.email(text)
        case .number:
            guard let number = try Self.read(text, CellNotation.number) else { throw Self.refusal("is not a number") }
            return Self.spelling(of: number, written: text)
        case .key: _ = try Self.read(text, CellNotation.value)
        case .timeZone:
            guard let zone = zones[text] ?? Self.zone(named: text) else {
                throw Self.refusal("is not an IANA time zone, such as Europe/Berlin")
            }
            zones[text] = zone
            return zone
        case .owner: guard text.isIdentifier else { throw Self.refusal("is not the id of an agent") }
        case .previewOnly:
            guard let flag = try Self.read(text, CellNotation.boolean) else {
                throw Self.refusal("is neither yes nor no")
            }
            return flag ? "yes" : "no"
        }
        return text
    }

    private static func zone(named text: String) -> String? {
        zonesByKey[Heading.key(text)] ?? (TimeZone.isName(text) ? text : nil)
    }

    /// Returns the number with a decimal point, and without separators of thousands.
    /// It keeps the written digits, because templates show them and a contact's key can depend on them.
    static func spelling(of number: Double, written text: String) -> String {
        let parts = text.split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }.map {
            $0.filter(\.isNumber)
        }
        let sign = number.sign == .minus ? "-" : ""
        let whole = sign + parts.joined()
        let decimal = parts.count > 1 ? "\(sign)\(parts.dropLast().joined()).\(parts[parts.count - 1])" : whole
        return [decimal, whole].first { $0.count <= 30 && Double($0) == number }
            ?? Int64(exactly: number).map { "\($0)" } ?? Decimal(string: "\(number)")?.description ?? "\(number)"
    }

    private static func read<Value>(
        _ text: String, _ reader: (CellNotation) -> (TableCell) throws(CellProblem) -> Value?
    ) throws(Refusal) -> Value? {
        do { return try reader(notation)(TableCell(text)) } catch { throw refusal(error.detail) }
    }

    private static func refusal(_ reason: String) -> Refusal { Refusal(column: nil, reason: reason) }
}
