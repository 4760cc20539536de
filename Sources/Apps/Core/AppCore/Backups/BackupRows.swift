import Database

/// One page of the rows in a snapshot of the database.
struct BackupRows: APIModel {
    static let rules: [String: FieldRule] = [
        "content": FieldRule(.text(0...contentLimit), note: "Opaque. Absent if this page has no rows.")
    ]
    /// The most bytes of `content` that a restore accepts. A page ends after `pageBytes`, before quoting.
    static let contentLimit = 12 << 20
    /// The cursor of the page after the last table.
    static let lastCursor = "end"
    private static let pageBytes = 1 << 20
    private static let pageRows = 5_000
    /// Blocks of 8 KiB that one page scans.
    private static let pageBlocks = 128

    let table: String
    /// The rows as a PostgreSQL array of their text representations.
    let content: String?
    let nextCursor: String?

    /// - Parameter cursor: the table's index, and the block and offset of the last row that was returned.
    static func page(after cursor: String?, of tables: [String], in transaction: Transaction) async throws -> Self {
        let numbers = (cursor ?? "0-0-0").split(separator: "-").compactMap { Int32($0).map(Int.init) }
        guard numbers.count == 3, numbers[0] < tables.count, numbers[2] <= UInt16.max else {
            throw Problem.malformed("The cursor is not one that this list returned.")
        }
        let index = numbers[0]
        let table = tables[index]
        let end = numbers[1] + pageBlocks
        let page = try await transaction.query(
            """
            SELECT array_agg(line ORDER BY place) AS content, translate(max(place)::text, ',()', '-') AS last,
                coalesce(count(*) = \(pageRows) OR max(bytes) >= \(pageBytes), false) AS is_full,
                pg_relation_size(quote_ident(\(table))) / current_setting('block_size')::int AS blocks
            FROM (
                SELECT ctid AS place, (stored.*)::text AS line,
                    sum(octet_length((stored.*)::text)) OVER (ORDER BY ctid) AS bytes
                FROM ONLY \(identifier: table) AS stored
                WHERE ctid > \("(\(numbers[1]),\(numbers[2]))")::tid AND ctid < \("(\(end),0)")::tid
                ORDER BY ctid LIMIT \(pageRows)
            ) AS candidates WHERE bytes - octet_length(line) < \(pageBytes)
            """)[0]
        let next: String? =
            if try page.get("is_full", as: Bool.self) {
                "\(index)-\(try page.get("last", as: String.self))"
            } else if try page.get("blocks", as: Int.self) > end {
                "\(index)-\(end)-0"
            } else {
                index + 1 < tables.count ? "\(index + 1)-0-0" : lastCursor
            }
        return BackupRows(table: table, content: try page.optional("content"), nextCursor: next)
    }
}
