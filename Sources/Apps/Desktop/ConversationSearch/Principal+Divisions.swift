import AppCore
import Database

extension Principal {
    /// Nil for all. As in the cluster, a conversation without a division is visible in every division.
    var visibleDivisions: [String]? { seesAllDivisions ? nil : divisions + [""] }

    func isVisible(_ division: SQL) -> SQL { visibleDivisions.map { "\(sql: division) = ANY(\($0))" } ?? "true" }
}
