import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Reads the customer and the work item that an offer carries, so that the agent's screen needs no further request.
struct OfferContext {
    /// The timeout that all offers of one batch share (routing-semantics 11).
    private static let timeout = TimeSpan.seconds(2)
    /// The timeout if the customer lookup already timed out before routing. The shard may be available again by now.
    private static let retryTimeout = TimeSpan.milliseconds(50)

    private let services: APIServices
    private let principal: Principal
    private let end: Instant

    init(for principal: Principal, _ services: APIServices) {
        self.principal = principal
        self.services = services
        end = services.realNow + Self.timeout
    }

    /// - Returns: `{"degraded": true}` if the customer could not be read in time. If only the key store timed out, that
    ///   flag plus the unencrypted fields. Nil if the link is unverified and the customer belongs to other divisions.
    func read(_ customer: CustomerID, for conversation: String, in queue: QueueID, hasWaited: Bool) async -> JSONValue?
    {
        let end = hasWaited ? min(end, services.realNow + Self.retryTimeout) : end
        let access = CustomerAccess(principal, serving: [queue], services)
        guard let group = try? await CustomerGroup(of: customer, services.system, allowsStale: true, until: end),
            let isVisible = await isVisible(group, through: ConversationID(conversation), access, until: end)
        else {
            return ["id": .text(customer.key), "degraded": true]
        }
        guard isVisible else { return nil }
        let opened = try? await group.opened(services.system, until: end)
        var filter = JourneyFilter(of: group.members, access, handling: ConversationID(conversation))
        var (events, isDegraded): ([JourneyEvent], Bool) = ([], opened == nil)
        for event in (opened ?? group.whole).history.events {
            let timeout = CallContext(timeout: max(.milliseconds(1), end - services.realNow))
            let isShown = try? await CallContext.$current.withValue(timeout) { try await filter.shows(event) }
            if isShown == true { events.append(event) }
            if isShown == nil { isDegraded = true }
        }
        let context = JourneyBody.context(
            opened ?? group.whole, events: events, besides: conversation, services.configurationCache.current,
            at: services.now)
        return isDegraded ? .object((context.members ?? []) + [.init("degraded", true)]) : context
    }

    /// Nil if the check does not finish in time.
    private func isVisible(
        _ group: CustomerGroup, through conversation: ConversationID, _ access: CustomerAccess, until end: Instant
    ) async -> Bool? {
        guard access.isLimited else { return true }
        return try? await services.system.call(until: end) {
            let verified = try await access.work(of: conversation)?.verifiedCustomer
            if group.members.contains(where: { $0.id == verified }) { return true }
            return try await access.sees(group.primary)
        }
    }

    /// Returns the name and case data of a work item, or nil if they cannot be read in time.
    func workItem(_ id: ConversationID) async -> JSONValue? {
        try? await services.system.call(until: end) {
            try await WorkItemBody.read(id, withTicket: false, services)?.offered
        }
    }

    /// Returns the fields to add to each `offer.alerting` event of a batch, by offer.
    func read(_ batch: EventBatch, for agent: EntityID) async -> [String: JSONValue] {
        var contexts: [String: JSONValue] = [:]
        for offset in batch.notices.offsets(of: agent) where batch.notices[offset].name == "offer.alerting" {
            let notice = batch.notices[offset]
            guard let offer = notice.text("offerId"), let conversation = notice.text("conversation") else { continue }
            let isItem = notice.text("mediaType") == MediaType.workitem.description
            let item = isItem ? await workItem(ConversationID(conversation)) : nil
            var customer: JSONValue?
            if let id = notice.text("customer") {
                customer = await read(
                    CustomerID(id), for: conversation, in: QueueID(notice.text("queue") ?? ""),
                    hasWaited: notice["degraded"] != nil)
            }
            contexts[offer] = .fields(["customer": customer, "workItem": item])
        }
        return contexts
    }
}
