/// The reason why a cell has no value of the requested type.
public struct CellProblem: Error, Equatable, Sendable, CustomStringConvertible {
    public enum Kind: String, Codable, CaseIterable, Sendable {
        case errorValue, lostDigits, invalid, ambiguousNumber, ambiguousDate, ambiguousDuration
    }

    public let kind: Kind
    /// Continues a sentence whose subject is the cell. It never quotes the value, so it holds no personal data.
    public let detail: String

    public init(_ kind: Kind, _ detail: String) {
        self.kind = kind
        self.detail = detail
    }

    public var description: String { detail }

    static let errorValue = CellProblem(
        .errorValue, "is a spreadsheet error; correct or recalculate the formula, and save the file again")
    static let lostDigits = CellProblem(
        .lostDigits, "has lost digits in a spreadsheet; format the column as text, and enter the value again")
    static let ambiguousNumber = CellProblem(
        .ambiguousNumber, "is ambiguous: it can be a fraction or have a thousands separator; choose a decimal mark")
    static let ambiguousDate = CellProblem(
        .ambiguousDate, "can have the day or the month first; choose a date order, or write it like 2027-02-03")
    static let swappedDate = CellProblem(
        .invalid, "may have day and month swapped, as other dates of its column are text; enter them all again")
    static let ambiguousDuration = CellProblem(
        .ambiguousDuration, "can be minutes and seconds or hours and minutes; choose one, or write it like 00:05:10")
}
