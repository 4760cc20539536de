import AppCore
import Foundation
import TandemSDK
import TextFiles

/// Turns a file's records into do-not-contact entries, and collects the rows and columns that it leaves out.
///
/// It takes every cell that is an address, so the file needs no header. In doubt it blocks a number.
struct DoNotContactFile {
    private struct Column {
        enum Role {
            case addresses, expiry, otherDigits
        }

        var heading: String?
        var role = Role.addresses
        /// Whether a cell became an entry or was refused.
        var isUsed = false
        var hasSkippedCell = false
        /// The valid phone numbers that were skipped because of the heading.
        var skippedNumbers = 0
    }

    private let country: String?
    private var header: CSVStream.Record?
    private var columns: [Column] = []
    private var rows = ListImport()

    init(country: String?) { self.country = country }

    var result: ListImport {
        var result = rows
        result.ignoredColumns = columns.enumerated().compactMap { index, column in
            guard column.skippedNumbers > 0 || (column.hasSkippedCell && !column.isUsed) else { return nil }
            return ListImport.IgnoredColumn(
                position: index + 1, heading: column.heading, possibleNumbers: column.skippedNumbers)
        }
        return result
    }

    mutating func read(_ records: [CSVStream.Record], of stream: CSVStream) -> [(String, Date?)] {
        if columns.isEmpty, let candidate = stream.header { readHeader(candidate) }
        return records.flatMap { entries(in: $0) }
    }

    private mutating func readHeader(_ record: CSVStream.Record) {
        // A row with an address is data, so a Ms Street in it gives her column no role.
        guard !record.cells.contains(where: { isAddress(CSVCell.unguarded($0)) }) else { return }
        header = record
        let headings = record.cells.map(ColumnHeading.init)
        let hasPhone = headings.contains(where: \.namesPhone)
        columns = zip(record.cells, headings).map { text, heading in
            let isOther = heading.namesOtherDigits || (hasPhone && heading.namesCustomerNumber)
            return Column(
                heading: text.isEmpty ? nil : String(text.prefix(200)), role: isOther ? .otherDigits : .addresses)
        }
        if let expiry = headings.firstIndex(where: \.namesExpiry) { columns[expiry].role = .expiry }
    }

    private mutating func entries(in record: CSVStream.Record) -> [(String, Date?)] {
        guard record.cells != header?.cells else { return [] }
        while columns.count < record.cells.count { columns.append(Column()) }
        let isBelowHeader = record.line > header?.line ?? 0
        var addresses: [String] = []
        var problems: [String] = []
        var expiry: Date?
        var hasSkippedNumber = false
        for (index, cell) in record.cells.map(Self.visibleText).enumerated() where !cell.isEmpty {
            let found = addresses.count + problems.count
            // No heading hides an email address or an international number.
            let obeysHeading = isBelowHeader && columns[index].role != .addresses && !isUnmistakable(cell)
            switch obeysHeading ? columns[index].role : .addresses {
            case .expiry:
                guard !CSVUpload.isHeading(cell) else { continue }
                expiry = Self.expiry(cell)
                guard expiry == nil else { continue }
                problems.append(
                    "The expiry “\(cell.prefix(60))” is not a date such as 2027-12-31, so the entry does not expire.")
            case .otherDigits:
                guard isAddress(cell) else { break }
                columns[index].skippedNumbers += 1
                hasSkippedNumber = true
            case .addresses:
                guard !Self.isTextOrDate(cell) else { break }
                do { addresses.append(try ContactReader.address(cell, country: country)) } catch {
                    if cell.contains("@") || cell.count(where: \.isNumber) >= 5 {
                        problems.append("The cell is “\(cell.prefix(60))”, which \(error.reason).")
                    }
                }
            }
            if addresses.count + problems.count > found {
                columns[index].isUsed = true
            } else if isBelowHeader {
                columns[index].hasSkippedCell = true
            }
        }
        if addresses.isEmpty, problems.isEmpty {
            if hasSkippedNumber {
                problems.append("The row has a number only in a column that is left out.")
            } else if rows.added > 0 {
                problems.append("The row has no phone number or email address.")
            }
        }
        if !problems.isEmpty { rows.refuse(line: record.line, problems.prefix(3).joined(separator: " ")) }
        rows.added += addresses.count
        return addresses.map { ($0, expiry) }
    }

    private func isAddress(_ cell: String) -> Bool {
        !Self.isTextOrDate(cell) && (try? ContactReader.address(cell, country: country)) != nil
    }

    private func isUnmistakable(_ cell: String) -> Bool {
        (cell.contains("@") || cell.hasPrefix("+")) && isAddress(cell)
    }

    /// Drops soft hyphens and other invisible marks of copied text: with one, an email address would block no one.
    private static func visibleText(_ cell: String) -> String {
        var text = CSVCell.unguarded(cell)
        text.unicodeScalars.removeAll { scalar in
            !scalar.isASCII && scalar.properties.generalCategory == .format && !scalar.properties.isJoinControl
        }
        return text
    }

    private static func isTextOrDate(_ cell: String) -> Bool {
        if CSVUpload.isHeading(cell) { return true }
        // The expression is slow, and most phone numbers differ from a date in their first five characters.
        let start = Array(cell.utf8.prefix(5))
        guard start.last == UInt8(ascii: "-") || start.prefix(3).contains(where: "./".utf8.contains) else {
            return false
        }
        let date =
            #/(?:19|20)[0-9]{2}-[0-9]{2}-[0-9]{2}(?:[T ][0-9]{2}:.*)?|[0-9]{1,2}[./][0-9]{1,2}[./](?:19|20)[0-9]{2}/#
        return cell.wholeMatch(of: date) != nil
    }

    /// A day counts to its end in every time zone.
    private static func expiry(_ cell: String) -> Date? {
        let dotted = cell.wholeMatch(of: #/([0-9]{2})\.([0-9]{2})\.([0-9]{4})/#).map { "\($0.3)-\($0.2)-\($0.1)" }
        return (try? TandemJSON.date(from: cell)) ?? Date(day: dotted ?? cell)?.addingTimeInterval(36 * 3_600)
    }
}
