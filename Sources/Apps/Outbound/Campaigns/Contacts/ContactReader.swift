import AppCore
import Channels
import Foundation
import JSONDocuments
import MailFormat
import PhoneNumbers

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
        package let values: [String: String]
        package let addresses: [String]
    }

    static let textLimit = 1_600
    private static let keyLimit = 200
    private static let flags = [
        "yes": true, "y": true, "true": true, "1": true, "x": true, "no": false, "n": false, "false": false, "0": false,
    ]

    private let list: ContactList
    private let country: String?
    /// Whether `1,234` is a fraction, as in files with semicolons.
    var hasDecimalComma = false
    private var zones: Set<String> = []

    package init(_ list: ContactList, country: String?) {
        self.list = list
        self.country = country
    }

    /// - Parameter cell: returns the text for a column's position in the list.
    package mutating func read(_ cell: (Int) -> String) throws(Refusal) -> Contact {
        var values: [String: String] = [:]
        var addresses: [String] = []
        var all = ""
        var key: String?
        for (index, column) in list.columns.enumerated() {
            let text = cell(index)
            guard !text.isEmpty else {
                if column.type == .key { throw Refusal(column: column.name, reason: "is empty, but is the key") }
                continue
            }
            do throws(Refusal) {
                let value = try value(of: text, as: column.type)
                values[column.name] = value
                all += "\(column.name)\0\(value)\0"
                if column.type == .key { key = value }
                if column.type == .phone || column.type == .email { addresses.append(value) }
            } catch {
                throw Refusal(column: column.name, reason: "is “\(text.prefix(60))”, which \(error.reason)")
            }
        }
        guard !addresses.isEmpty else {
            let first = list.columns.first { $0.type == .phone || $0.type == .email }?.name
            throw Refusal(column: first, reason: "is empty, and the contact has no other number or address")
        }
        return Contact(key: key ?? String(all.digest.prefix(32)), values: values, addresses: addresses)
    }

    /// Reads a phone number or an email address.
    package static func address(_ text: String, country: String?) throws(Refusal) -> String {
        try text.contains("@") && !text.contains(":") ? email(text) : phone(text, country: country)
    }

    package static func phone(_ text: String, country: String?) throws(Refusal) -> String {
        try refuseSpreadsheetNumber(text)
        do { return try PhoneNumber(text, country: country).e164 } catch .notNational {
            throw refusal(
                country.map { "is not a valid number in \($0)" }
                    ?? "has no country code, and neither the list nor the organization has a country")
        } catch {
            throw refusal("\(error)")
        }
    }

    package static func email(_ text: String) throws(Refusal) -> String {
        guard text.count(where: { $0 == "@" }) == 1, let address = HeaderText.address(text),
            address.drop(while: { $0 != "@" }).contains(".")
        else { throw refusal("is not one email address") }
        return address
    }

    private mutating func value(of text: String, as type: ContactList.Column.Kind) throws(Refusal) -> String {
        let limit = type == .key ? Self.keyLimit : Self.textLimit
        guard text.utf8.count <= limit || text.unicodeScalars.count <= limit else {
            throw Self.refusal("is longer than \(limit) characters")
        }
        switch type {
        case .text: return text
        case .phone: return try Self.phone(text, country: country)
        case .email: return try Self.email(text)
        case .number: return try number(text)
        case .key: try Self.refuseSpreadsheetNumber(text)
        case .timeZone:
            guard zones.contains(text) || TimeZone.isName(text) else {
                throw Self.refusal("is not an IANA time zone, such as Europe/Berlin")
            }
            zones.insert(text)
        case .owner: guard text.isIdentifier else { throw Self.refusal("is not the id of an agent") }
        case .previewOnly:
            guard let flag = Self.flags[text.lowercased()] else { throw Self.refusal("is neither yes nor no") }
            return flag ? "yes" : "no"
        }
        return text
    }

    /// Returns the number with a decimal point, and without separators of thousands.
    private func number(_ text: String) throws(Refusal) -> String {
        var digits = text.filter { !$0.isWhitespace && $0 != "'" }
        let marks = digits.filter { $0 == "," || $0 == "." }
        if let last = marks.last {
            let parts = digits.split(omittingEmptySubsequences: false) { $0 == "," || $0 == "." }
            let isDecimal = marks.count(where: { $0 == last }) == 1
            let whole = parts.dropLast(isDecimal ? 1 : 0)
            guard whole.dropFirst().allSatisfy({ $0.count == 3 }) else {
                throw Self.refusal("is not a number such as 1234.5")
            }
            if marks.count == 1, parts[1].count == 3, (1..<1_000).contains(Int(parts[0])?.magnitude ?? 0),
                (last == ",") != hasDecimalComma
            {
                throw Self.refusal("is ambiguous; write it without a separator of thousands")
            }
            digits = whole.joined() + (isDecimal ? ".\(parts[parts.count - 1])" : "")
        }
        guard digits.utf8.count <= 30, digits.utf8.allSatisfy("0123456789-.".utf8.contains), Double(digits) != nil
        else {
            throw Self.refusal("is not a number such as 1234.5")
        }
        return digits
    }

    /// Refuses 4.91E+11, whose digits are lost, and 491701234567.0, which would read as another number.
    private static func refuseSpreadsheetNumber(_ text: String) throws(Refusal) {
        guard text.utf8.contains(where: ".,+".utf8.contains), text.utf8.first != UInt8(ascii: "+"),
            text.wholeMatch(of: #/[0-9](?:[.,][0-9]+)?[eE]\+[0-9]+|[0-9]{7,}[.,]0{1,2}/#) != nil
        else { return }
        throw refusal("a spreadsheet has turned into a number; format the column as text, and enter it again")
    }

    private static func refusal(_ reason: String) -> Refusal { Refusal(column: nil, reason: reason) }
}
