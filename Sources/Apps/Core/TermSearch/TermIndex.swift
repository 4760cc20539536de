import Database

/// A table with the column `terms`, a GIN index on it, and an indexed integer key that is higher for newer rows.
///
/// A block is a range of keys, and each row has its blocks among its terms. A search reads the newest blocks first, so
/// that it stops early for a common term.
package struct TermIndex: Sendable {
    /// One query of a search. It covers `count` blocks, and a last query covers all that the stages have left.
    package struct Stage: Sendable {
        let size: Int
        let count: Int
        let prefix: String

        /// - Parameter prefix: starts the terms of the blocks. Blocks of different sizes need different ones.
        package init(size: Int, count: Int, prefix: String) {
            self.size = size
            self.count = count
            self.prefix = prefix
        }

        func term(ofBlock block: Int) -> String { "\(prefix)\(block)" }
    }

    /// The keys that one query covers, and the blocks that contain them. Without blocks it reads all matches.
    package struct Window: Sendable {
        package let keys: Range<Int>
        package let blocks: [String]
    }

    private let table: String
    private let id: String
    private let key: String
    private let stages: [Stage]

    package init(table: String, id: String, key: String, stages: [Stage]) {
        self.table = table
        self.id = id
        self.key = key
        self.stages = stages
    }

    /// Returns the terms to store for a row's blocks.
    package func blocks(ofKey key: Int) -> [String] { Set(stages.map { $0.term(ofBlock: key / $0.size) }).sorted() }

    /// Splits a range of keys into adjacent windows, newest first.
    package func windows(over keys: Range<Int>) -> [Window] {
        var windows: [Window] = []
        var end = keys.upperBound
        for stage in stages where end > keys.lowerBound {
            let last = (end - 1) / stage.size
            let first = max(keys.lowerBound / stage.size, last + 1 - stage.count)
            let start = max(keys.lowerBound, first * stage.size)
            windows.append(Window(keys: start..<end, blocks: start == 0 ? [] : (first...last).map(stage.term)))
            end = start
        }
        return end > keys.lowerBound ? windows + [Window(keys: keys.lowerBound..<end, blocks: [])] : windows
    }

    /// Returns the results for the newest matching rows.
    /// - Parameters:
    ///   - condition: selects rows by their terms.
    ///   - keys: must not be negative.
    ///   - result: a query for the result of the row `hit.id`. It runs only for as many rows as are needed, and can
    ///     reject one by returning nothing.
    package func newest(
        where condition: SQL, keys: Range<Int>, limit: Int, result: SQL, in database: Database
    ) async throws -> [Row] {
        try await database.transaction { transaction in
            let newest: Int? = try await transaction.query(
                "SELECT max(\(raw: key)) FROM \(raw: table) WHERE \(raw: key) < \(keys.upperBound)")[0].optional("max")
            guard let newest, newest >= keys.lowerBound else { return [] }
            // The planner cannot know how rare a phrase is, so it is left only the index of terms.
            try await transaction.run("SET LOCAL enable_seqscan = off; SET LOCAL jit = off")
            var found: [Row] = []
            for window in windows(over: keys.lowerBound..<newest + 1) where found.count < limit {
                let inBlocks: SQL = window.blocks.isEmpty ? "true" : "terms && \(window.blocks)::text[]"
                found += try await transaction.query(
                    """
                    SELECT own.* FROM (
                        SELECT \(raw: id) AS id FROM \(raw: table)
                        WHERE \(sql: condition) AND \(sql: inBlocks)
                            AND \(raw: key) + 0 BETWEEN \(window.keys.lowerBound) AND \(window.keys.upperBound - 1)
                        ORDER BY \(raw: key) + 0 DESC OFFSET 0) AS hit,
                    LATERAL (\(sql: result) OFFSET 0) AS own
                    LIMIT \(limit - found.count)
                    """
                )
            }
            return found
        }
    }
}
