import Foundation

/// A row of `report_statuses`: a period in which an agent's status did not change.
struct StatusPeriod: Fact {
    static let source = FactSource.statuses
    static let key = "agent, began"

    let agent: String
    let division: String
    let began: Date
    var ended: Date?
    var presence = "offline"
    /// The routing status.
    var status = "offQueue"
    /// Whether the agent has a contact or after-contact work.
    var busy = false
    /// The id of the reason for being away, or empty. Nil in the rows of earlier releases.
    var away: String? = ""

    /// Roll-ups hold neither open periods nor time offline.
    var quarters: [Int] {
        guard let ended, presence != "offline" || busy else { return [] }
        return Array(began.quarter...ended.quarter)
    }
}

extension [StatusPeriod] {
    /// Ends an agent's last period and starts the next. A repeated or older status changes nothing.
    mutating func start(_ next: StatusPeriod) {
        guard let last else { return append(next) }
        let isSame = last.presence == next.presence && last.status == next.status && last.busy == next.busy
        guard next.began >= last.began, !isSame || last.away != next.away else { return }
        if next.began == last.began { removeLast() } else { self[count - 1].ended = next.began }
        append(next)
    }
}
