import Cluster
import Routing

/// An order of the task list, and its cursors.
///
/// In the order of ids, a cursor is the last id. In any other it is `SORT.VALUE.ID`, where `SORT` numbers the order.
struct WorkItemSort {
    static let names = ["id"] + WorkItemListing.Column.allCases.flatMap { ["\($0)", "-\($0)"] }

    private let number: Int

    init(_ request: APIRequest) { number = request.query["sort"].flatMap(Self.names.firstIndex) ?? 0 }

    var order: RowOrder {
        number == 0 ? RowOrder() : RowOrder(column: UInt8((number - 1) / 2), isDescending: number.isMultiple(of: 2))
    }

    func cursor(after row: IndexRow) -> String { number == 0 ? row.key : "\(number).\(row.value).\(row.key)" }

    func row(of cursor: String) throws(Problem) -> IndexRow {
        let parts = cursor.split(separator: ".")
        let value = parts.count == 3 ? Int64(parts[1]) : nil
        if number == 0, value == nil { return IndexRow(value: 0, key: cursor) }
        guard number > 0, let value, Int(parts[0]) == number else {
            throw .invalidQuery("cursor", "must be the nextCursor of a page with the same sort")
        }
        return IndexRow(value: value, key: String(parts[2]))
    }
}
