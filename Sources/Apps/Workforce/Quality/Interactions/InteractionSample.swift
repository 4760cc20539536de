import AppCore
import Database

/// The newest interactions that meet some criteria, of those that a user may see.
struct InteractionSample {
    private static let limit = 2_000

    let criteria: PolicyCriteria
    let user: Principal

    var ids: SQL {
        """
        SELECT id FROM quality_interactions
        WHERE NOT is_new AND storage <> 'deleted' AND \(sql: criteria.sql(in: nil)) AND \(sql: user.visibleRows)
        ORDER BY id DESC LIMIT \(Self.limit)
        """
    }
}
