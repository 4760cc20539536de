import Alerts
import AppCore
import Foundation
import TandemSDK

/// A rollback as an administrator sees it.
struct RollbackReport: APIModel {
    static let rules = [
        "mended": FieldRule(note: "The number of findings that need no action."),
        "open": FieldRule(note: "The number of all other findings."),
        "consequences": FieldRule(note: "What else went back in time, and cannot be listed one by one."),
    ]

    let rollback: DatabaseRollback
    let mended: Int
    let open: Int
    let consequences: [String]

    init(_ rollback: DatabaseRollback, _ services: Services) async throws {
        let counts = try await RepairStore(id: rollback.id, services: services).counts()
        self.rollback = rollback
        mended = counts.mended
        open = counts.open
        let losses: [String] = [
            "Notes, recordings, evaluations, and changes to channels, flows, knowledge and schedules are lost.",
            "Opt-outs, do-not-contact entries and withdrawn consents of this period apply again, but can lack their "
                + "addresses. Consents that were given in it are lost.",
            "Campaigns are switched off, and their waiting messages dropped. Remove the contacts that they reached "
                + "in this period, or those are contacted again.",
            "Users and API clients that were created in this period are lost. The others keep their newest rights and "
                + "credentials, and a deleted user is back but disabled.",
            "Messages and tasks that were accepted but not yet routed are lost, unless their source repeats them.",
            rollback.cause == .restore
                ? "Documents and team messages that were deleted in this period are back, unless they were erased as "
                    + "mentions of an erased customer. Mentions that were found and not yet reviewed are unlisted."
                : "Documents and team messages that were deleted in this period are back, also those that mentioned "
                    + "an erased customer. Delete them again.",
            "Running flows have ended. Their conversations go to the fallback queue.",
            rollback.clusterSurvived
                ? "Webhooks and triggers' URL calls are sent again, with the same ids. Triggers' flows and data actions "
                    + "wait as dead letters. Survey links of this period no longer work."
                : "The cluster went back too: later conversations, customers and changes to queues are lost.",
        ]
        consequences = try await Self.erasures(after: rollback, services) + losses
    }

    private static func erasures(after rollback: DatabaseRollback, _ services: Services) async throws -> [String] {
        guard rollback.cause == .restore else { return [] }
        let time = rollback.erasuresKnownAt.map { TandemJSON.text(of: $0) } ?? "the time when it was written"
        let lost = rollback.clusterSurvived ? "the data under their addresses" : "their customers and data"
        let known =
            "The key file covers the erasures that had finished by \(time). Repeat later ones: \(lost) can be back."
        let doubts = try await DoubtfulErasures(services: services).summary()
        return [known] + (doubts.map { ["\($0) \(DoubtfulErasures.advice)"] } ?? [])
    }
}

extension DatabaseRollback {
    var alert: Alert {
        let isRestore = cause == .restore
        return Alert(
            key: "\(Recovery.name)/\(id)", severity: isRestore ? .warning : .critical,
            title: isRestore ? "The database was restored from a backup" : "The database lost writes",
            detail:
                "Changes between \(TandemJSON.text(of: since)) and \(TandemJSON.text(of: detectedAt)) are lost, and "
                + "campaigns are switched off. The report lists what was mended and what needs attention."
                + (isRestore ? "" : " Every failover to an asynchronous standby counts as a loss."),
            link: "/admin/recovery", audience: .permission(.receiveSystemAlerts, division: nil))
    }
}
