import AppCore
import Database
import Foundation
import TandemSDK

/// Finds the customers of interactions that an earlier release recorded, and then removes expired links every day.
struct ContactJob: Sendable {
    static let name = "reporting.contacts"
    private static let pageSize = 200
    private static let expiryBatch = 2_000

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, every: 86_400) { _ in
            let hasMore = try await completeNextPage() ? true : try await removeExpiredLinks()
            return hasMore ? .again(at: services.now) : .recur
        }
    }

    /// Returns false if no page was left.
    private func completeNextPage() async throws -> Bool {
        guard let row = try await services.database.query("SELECT next FROM report_contact_backfill").first else {
            return false
        }
        let cluster = services.reportingClient
        let page = try await cluster.conversations(after: try row.optional("next"), limit: Self.pageSize)
        let customers = try await CustomerChanges(of: page.items, cluster)
        try await services.database.transaction { transaction in
            try await Reporting.excludeWriters(during: transaction)
            try await FactWriter(transaction: transaction, now: services.now).change(
                conversations: Set(page.items.map(\.id)).sorted(), customers: customers
            ) { _ in }
            try await transaction.query(
                page.nextCursor.map { "UPDATE report_contact_backfill SET next = \($0)" }
                    ?? "DELETE FROM report_contact_backfill")
        }
        return true
    }

    /// Returns whether more can be left.
    private func removeExpiredLinks() async throws -> Bool {
        let expired: SQL = """
            (conversation, number) IN (
                SELECT conversation, number FROM report_contacts WHERE deleted AND customer IS NOT NULL
                    AND updated < \(services.now - ContactData.linkLifetime) LIMIT \(Self.expiryBatch))
            """
        return try await services.database.transaction {
            try await ContactData.unlink(where: expired, in: $0) == Self.expiryBatch
        }
    }
}
