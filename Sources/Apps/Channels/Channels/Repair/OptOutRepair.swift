import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Finds the ``OptOutCopies`` of a lost period: a rollback rewinds this consumer, which then sees their events again.
struct OptOutRepair: FeedConsumer, ChannelJob {
    static let name = "channels.restoreOptOuts"
    static let slots = 2

    let name = "optOuts"
    let eventTypes: EventSelection = ["customer.updated"]
    let batchInterval = Duration.seconds(2)
    let directory: ChannelDirectory

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        for event in events where event.type == "com.tandem.customer.updated.v1" {
            guard event.document["data"]?["changed"]?.list?.contains("consents") == true else { continue }
            try await Self.wake(String(event.subject.trimmingPrefix("customer/")), services, in: transaction)
        }
    }

    /// The rollback's report says that opt-outs which are older than the feed stay lost.
    func resynchronize(in database: Database) {}

    func run(_ customer: String) async throws -> JobKind.Outcome {
        try await OptOutCopies(services: services).restore(from: customer)
        return .done
    }
}
