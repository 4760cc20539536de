import AppCore
import Campaigns
import Channels
import Database
import Foundation
import Mail
import TandemSDK

/// Stores messages, encrypted, from their attempt's commit until no receipt can return them.
struct Outbox: Sendable {
    struct Parcel: Codable {
        let account: String
        let notice: ChannelNotice
        var expiresAt: Date
        /// Replaces `expiresAt` once a block or a receipt has held the message up. Nil if that is a firm deadline.
        var extendedExpiry: Date?
        /// The restrictions of a message without a campaign.
        var lists: [String] = []
        var ignoredLists: [String]?
        /// Their do-not-contact lists apply. By default that of the attempt.
        var divisions: [String]?
        var times: String?
        var timeZone: String?
        /// Whether it waits for the recipient's daytime.
        var keepsToDaytime: Bool?
        /// See `Gate.isMarketing`.
        var isMarketing: Bool?
    }

    /// A message without a deadline is not sent after this long.
    static let lifetime: TimeInterval = 86_400
    /// No message is stored for longer than this before it leaves, or after it has left.
    static let longestLifetime: TimeInterval = 7 * 86_400
    private static let owner = "notification-outbox"

    let ledger: AttemptLedger
    let directory: ChannelDirectory
    let templates: ConfigurationStore<NotificationTemplate>

    init(_ stores: CampaignStores) {
        ledger = AttemptLedger(stores)
        directory = ChannelDirectory(stores.services)
        templates = ConfigurationStore(stores.services)
    }

    var services: Services { ledger.stores.services }

    func add(_ parcel: Parcel, campaign: String?, in transaction: Transaction) async throws {
        let sealed = services.secrets.seal(
            try parcel.jsonText(), for: Self.owner)
        try await transaction.query(
            "INSERT INTO notification_outbox VALUES (\(parcel.notice.id), \(campaign), \(sealed))")
        try await services.jobs.schedule(DeliveryJob.name, key: parcel.notice.id, at: services.now, in: transaction)
    }

    func parcel(in row: Row) throws -> Parcel? {
        try services.openOrReport(row.get("content"), for: Self.owner).map {
            var parcel: Parcel = try TandemJSON.decode(from: Array($0.utf8))
            if try row.get("is_extended"), let time = parcel.extendedExpiry { parcel.expiresAt = time }
            return parcel
        }
    }

    /// Returns the messages of a campaign that wait for its account.
    /// Those that one recipient's server defers do not count.
    func backlog(of campaign: String) async throws -> Int {
        try await services.database.query(
            """
            SELECT count(*) FROM notification_outbox JOIN campaign_attempts ON id = attempt
            WHERE notification_outbox.campaign = \(campaign) AND NOT is_deferred AND ended_at IS NULL
            """)[0].get("count")
    }

    /// Returns an account that can send notifications.
    /// - Parameter hasTemplate: the message is an approved template, without which WhatsApp takes none.
    /// - Throws: ``ChannelFailure/rejected(_:)`` with the reason.
    func sender(
        _ key: String, hasTemplate: Bool = false
    ) async throws -> (context: ChannelContext, channel: OutboundChannel) {
        guard let context = try await directory.account(key), let channel = OutboundChannel(rawValue: context.channel),
            hasTemplate == (channel == .whatsapp)
        else {
            throw ChannelFailure.rejected(
                "\"\(key)\" is not \(hasTemplate ? "a WhatsApp number" : "an SMS number or a mailbox").")
        }
        if let problem = try await SendingDomain.problem(of: context) { throw ChannelFailure.rejected(problem) }
        return (context, channel)
    }
}
