import Database
import Imports

/// Names the numbers and addresses that an import leaves in several contacts of a list.
enum RepeatedAddresses {
    private static let namedLimit = 20

    /// - Parameter contacts: a query with the list's `key` and `addresses`, and `is_new` for the import's rows.
    static func report(among contacts: SQL, to run: ImportRun, in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            """
            SELECT address, count(*) OVER () AS total FROM (\(sql: contacts)) AS given, unnest(addresses) AS address
            GROUP BY address HAVING min(key) <> max(key) AND bool_or(is_new) ORDER BY address LIMIT \(namedLimit)
            """, timeout: ContactStore.bulkTime)
        guard let total: Int = try rows.first?.get("total") else { return }
        let named = try rows.map { try $0.get("address", as: String.self) }.joined(separator: ", ")
        let rest = total > rows.count ? " and \(total - rows.count) more" : ""
        run.warn("repeatedAddress", "Several contacts have \(named)\(rest). A campaign tries each person once.")
    }
}
