import AppCore
import Database
import Hummingbird
import NIOCore
import TextFiles

extension Response {
    /// A CSV file that is read from the database page by page.
    /// - Parameter page: returns the rows whose column `position` follows the cursor, in that order.
    init(
        csv name: String, header: [String], from database: Database,
        page: @escaping @Sendable (_ cursor: Int, _ limit: Int) -> SQL,
        cells: @escaping @Sendable (Row) throws -> [String?]
    ) {
        @Sendable func line(_ cells: [String?]) -> String {
            cells.map { $0.map(CSVCell.quoted) ?? "" }.joined(separator: ",") + "\r\n"
        }
        let body = ResponseBody { writer in
            try await writer.write(ByteBuffer(string: "\u{FEFF}" + line(header)))
            var cursor = 0
            while case let rows = try await database.query(page(cursor, 2_000)), let last = rows.last {
                try await writer.write(ByteBuffer(string: try rows.map { line(try cells($0)) }.joined()))
                cursor = try last.get("position")
            }
            try await writer.finish(nil)
        }
        self.init(file: name + ".csv", type: "text/csv; charset=utf-8", body: body)
    }
}
