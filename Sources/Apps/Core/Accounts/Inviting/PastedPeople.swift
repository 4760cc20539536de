import Foundation
import MailAddresses
import Tables

/// Reads names and email addresses from pasted text: a mail's recipients, rows of a sheet, or one address a line.
package struct PastedPeople {
    package struct Entry {
        /// The text that the entry was read from.
        package let text: String
        /// Nil if the text has no usable address.
        package let address: String?
        package let name: String
    }

    /// The longest username and name.
    private static let lengthLimit = 100
    private static let separators: Set<Character> = [",", ";", "<", ">", "(", ")", "[", "]", "\""]
    private static let padding = CharacterSet.whitespaces.union(CharacterSet(charactersIn: ",;:<>()[]\"'“”‘’"))

    /// In order, and each address once.
    package private(set) var entries: [Entry] = []
    private var addresses: Set<String> = []
    /// The positions of the names, if a sheet's headings were pasted too.
    private var nameColumns: [Int]?

    package init(_ text: String) {
        let lines = text.split(whereSeparator: \.isNewline).filter { !$0.allSatisfy(\.isWhitespace) }
        for (index, line) in lines.enumerated() {
            if index == 0, !line.contains("@"), line.lowercased().contains("mail"), lines.count > 1 {
                nameColumns = Self.nameColumns(among: Self.cells(of: line))
            } else {
                read(line.trimmingPrefix(#/(?i)\s*(to|cc|bcc|from):/#))
            }
        }
    }

    private mutating func read(_ line: Substring) {
        let found = Self.words(in: line).filter { $0.contains("@") }
        guard let first = found.first else { return add(line, name: "") }
        let isOne = found.allSatisfy { Self.address($0) == Self.address(first) }
        if isOne, line.contains("\t") || !line.contains(where: "<([".contains) {
            return add(first, name: name(inRow: Self.cells(of: line)))
        }
        var start = line.startIndex
        for word in found {
            // Outlook separates people with semicolons, and leaves out the address of one that it has not resolved.
            let parts = Self.split(line[start..<word.startIndex], at: ";")
            for part in parts.dropLast() where !Self.trimmed(part).isEmpty { add(part, name: "") }
            add(word, name: PersonName(Self.trimmed(parts.last ?? "")).full)
            start = word.endIndex
        }
        for part in Self.split(line[start...], at: ";").dropFirst() where !Self.trimmed(part).isEmpty {
            add(part, name: "")
        }
    }

    private mutating func add(_ text: Substring, name: String) {
        let address = Self.address(text)
        if let address, !addresses.insert(address).inserted { return }
        let written = name.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let chosen = written.isEmpty ? address.map(Self.name(from:)) ?? "" : written
        entries.append(
            Entry(
                text: String(Self.trimmed(text).prefix(2 * Self.lengthLimit)), address: address,
                name: String(String.UnicodeScalarView(chosen.unicodeScalars.prefix(Self.lengthLimit)))))
    }

    /// Without headings, the name is the first cell with letters, or two neighbours of one word each.
    private func name(inRow cells: [String]) -> String {
        if let nameColumns {
            return PersonName(nameColumns.filter(cells.indices.contains).map { cells[$0] }.joined(separator: " ")).full
        }
        let names = cells.map { cell in
            cell.split(whereSeparator: \.isWhitespace).filter { !$0.contains("@") }.joined(separator: " ")
        }
        func isName(_ text: String) -> Bool { text.contains(where: \.isLetter) && !text.contains(where: \.isNumber) }
        guard let first = names.firstIndex(where: isName) else { return "" }
        let pair = names[first...].prefix(2)
        let isSplit = pair.allSatisfy(isName) && !names[first].contains(" ")
        return isSplit ? pair.joined(separator: " ") : PersonName(names[first]).full
    }

    private static func nameColumns(among headings: [String]) -> [Int]? {
        func column(_ names: String...) -> Int? {
            headings.firstIndex { names.contains($0.lowercased().filter(\.isLetter)) }
        }
        let first = column("firstname", "givenname")
        let whole = column("name", "fullname", "displayname")
        let columns = first == nil ? [whole] : [first, column("lastname", "surname", "familyname") ?? whole]
        return columns == [nil] ? nil : columns.compactMap(\.self)
    }

    private static func address(_ text: Substring) -> String? {
        guard !text.contains(where: \.isWhitespace), let address = MailAddress(trimmed(text))?.canonical,
            address.unicodeScalars.count <= lengthLimit,
            address.wholeMatch(of: #/[^@]+@[^@.]+(\.[^@.]+)+/#) != nil
        else { return nil }
        return address
    }

    /// Makes “Anna Berg” of anna.berg@example.com.
    private static func name(from address: String) -> String {
        let local = address.prefix { $0 != "@" }
        let words = local.prefix { $0 != "+" }.split { "._".contains($0) }
        return words.isEmpty ? String(local) : words.map(\.capitalized).joined(separator: " ")
    }

    /// Makes “Anna Berg” of “Berg, Anna”.
    private static func words(in line: Substring) -> [Substring] {
        line.split { $0.isWhitespace || separators.contains($0) }
    }

    private static func cells(of line: Substring) -> [String] {
        split(line, at: line.contains("\t") ? "\t" : line.contains(";") ? ";" : ",").map(trimmed)
    }

    /// Splits outside double quotes.
    private static func split(_ text: Substring, at separator: Character) -> [Substring] {
        var isQuoted = false
        return text.split(omittingEmptySubsequences: false) { character in
            if character == "\"" { isQuoted.toggle() }
            return character == separator && !isQuoted
        }
    }

    private static func trimmed(_ text: Substring) -> String { text.trimmingCharacters(in: padding) }
}
