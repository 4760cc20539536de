import Foundation
import Tables

extension WithdrawalMarks {
    package init(_ table: Table, among indices: [Int]? = nil, now: Date, ofStaff: Bool = false) {
        self.init(table, among: indices, today: Int(now.timeIntervalSince1970) / 86_400, ofStaff: ofStaff)
    }
}

extension ImportRow {
    /// Refuses a row that its file marks as inactive, for an import whose records have no such state.
    package func requireActive(_ marks: WithdrawalMarks) throws {
        guard let mark = marks.ending(in: source) else { return }
        throw refusal(column: mark.column, WithdrawalMarks.refusal)
    }
}
