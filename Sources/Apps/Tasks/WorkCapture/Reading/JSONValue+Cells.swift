import Expressions
import Foundation
import JSONDocuments

extension JSONValue {
    var isBlank: Bool { self == .null || text?.allSatisfy(\.isWhitespace) == true }

    /// The number of values, containers included.
    var valueCount: Int {
        switch self {
        case .list(let items): items.reduce(1) { $0 + $1.valueCount }
        case .object(let members): members.reduce(1) { $0 + $1.value.valueCount }
        default: 1
        }
    }

    /// The characters in the longest name with dots, also of blank values and within lists.
    var longestName: Int {
        var longest = 0
        for item in list ?? [] { longest = max(longest, item.longestName) }
        for member in members ?? [] {
            let inner = member.value.longestName
            longest = max(longest, member.name.unicodeScalars.count + (inner > 0 ? inner + 1 : 0))
        }
        return longest
    }

    /// Returns an object's values that are not blank. Those of nested objects get names with dots.
    func cells(prefix: String = "") -> [Member] {
        (members ?? []).flatMap { member -> [Member] in
            let name = prefix + member.name
            if member.value.members != nil { return member.value.cells(prefix: name + ".") }
            return member.value.isBlank ? [] : [Member(name, member.value)]
        }
    }

    /// The reverse of ``cells(prefix:)``, for one level.
    var nested: JSONValue {
        (members ?? []).reduce([:]) { (object: JSONValue, cell: Member) -> JSONValue in
            let path = cell.name.split(separator: ".", maxSplits: 1).map(String.init)
            guard path.count == 2 else { return object.setting(cell.name, to: cell.value) }
            return object.setting(path[0], to: (object[path[0]] ?? [:]).setting(path[1], to: cell.value))
        }
    }

    /// The cells as text for a screen. Skills and links appear as their ids and addresses.
    var shown: [CapturedTask.Value] {
        cells().filter { $0.value != [] }.map { cell in
            let parts = (cell.value.list ?? [cell.value]).map { TextTemplate.text(of: $0["skill"] ?? $0["url"] ?? $0) }
            return CapturedTask.Value(field: cell.name, value: parts.joined(separator: ", "))
        }
    }
}

extension String {
    var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }
}
