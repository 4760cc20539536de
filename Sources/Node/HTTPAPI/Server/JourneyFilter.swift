import Cluster
import ContactCentre
import Primitives
import Routing

/// Selects the events of one customer's journey that a caller may read.
///
/// An event has the division of its conversation. One without a conversation is visible wherever the customer is.
struct JourneyFilter {
    /// The most events that are searched for the queues of deleted conversations.
    private static let scanLimit = 10_000
    /// The most conversations that `divisions(including:)` reads.
    private static let sampleLimit = 20
    /// A conversation that creates its customer begins within this time of the record.
    private static let creationWindow = TimeSpan.seconds(5)

    /// The facts about conversations that the journey retains after their deletion.
    private struct Scan {
        /// The first queue of each, or its fallback if it never entered one.
        var queues: [ConversationID: QueueID] = [:]
        /// The one that has created the customer.
        var origin: ConversationID?
        /// Those whose link was never confirmed, or was undone.
        var unverified: Set<ConversationID> = []
        var isComplete = false
    }

    private let members: [CustomerView]
    private let access: CustomerAccess
    private var verdicts: [ConversationID: Bool] = [:]
    private var unverified: [ConversationID: Bool] = [:]
    private var scan: Scan?
    private var system: TandemSystem { access.services.system }
    private var created: Instant { members.map(\.created).min() ?? .zero }

    /// Whether retention cannot have removed any of the journey's events yet.
    var isUnexpired: Bool {
        let period = access.services.configurationCache.current.organization.document.retentionPeriods.archive
        let ofNode = access.services.node.settings.retention.age
        return access.services.now - created < min(ofNode, period ?? ofNode)
    }

    /// - Parameter handling: a conversation that the caller may read, whatever its division.
    init(of members: [CustomerView], _ access: CustomerAccess, handling: ConversationID? = nil) {
        self.members = members
        self.access = access
        if let handling { verdicts[handling] = true }
    }

    mutating func shows(_ event: JourneyEvent) async throws -> Bool {
        guard access.isLimited, let id = event.conversation else { return true }
        return try await shows(id)
    }

    func isAtCreation(_ time: Instant) -> Bool {
        created - time < Self.creationWindow && time - created < Self.creationWindow
    }

    /// Whether the caller sees the conversation that has created the customer. Nil if the journey has none.
    mutating func showsOrigin() async throws -> Bool? {
        let scan = try await scanned()
        guard scan.isComplete else { return false }
        guard let origin = scan.origin else { return nil }
        return try await shows(origin)
    }

    /// Whether the conversation's link is unverified, or was when retention deleted it.
    mutating func isUnverified(_ id: ConversationID) async throws -> Bool {
        if let known = unverified[id] { return known }
        var result = try await access.work(of: id)?.isUnverified
        if result == nil { result = try await scanned().unverified.contains(id) }
        unverified[id] = result
        return result == true
    }

    private mutating func shows(_ id: ConversationID) async throws -> Bool {
        if let verdict = verdicts[id] { return verdict }
        let verdict: Bool
        if let work = try await access.work(of: id) {
            verdict = access.sees(work.division)
        } else {
            let scan = try await scanned()
            verdict = scan.queues[id].map(sees) ?? scan.isComplete
        }
        verdicts[id] = verdict
        return verdict
    }

    /// Whether the journey has a verified conversation that retention has deleted, in a visible division or in a hidden
    /// one.
    mutating func hasDeletedConversation(visible: Bool) async throws -> Bool {
        let scan = try await scanned()
        for (id, queue) in scan.queues where sees(queue) == visible && !scan.unverified.contains(id) {
            if try await access.work(of: id) == nil { return true }
        }
        return false
    }

    /// Returns the divisions of the journey's queues, and of a sample of its conversations in case a queue has moved.
    ///
    /// An unverified conversation counts only if it has created a customer without divisions.
    mutating func divisions(including open: [ConversationID]) async throws -> Set<String> {
        let scan = try await scanned()
        let centre = access.services.configurationCache.current
        let origin = members.allSatisfy(\.profile.divisions.isEmpty) ? scan.origin : nil
        func counts(_ id: ConversationID) -> Bool { id == origin || !scan.unverified.contains(id) }
        let queues = scan.queues.filter { counts($0.key) }
        var divisions = Set(queues.values.compactMap { centre.queues[$0]?.document.division })
        for id in Set((open.filter(counts) + queues.keys.sorted()).prefix(Self.sampleLimit)) {
            if let work = try await access.work(of: id) { divisions.insert(work.division) }
        }
        return divisions
    }

    /// The division of a deleted queue is unknown, so its events stay hidden.
    private func sees(_ queue: QueueID) -> Bool {
        access.services.configurationCache.current.queues[queue].map { access.sees($0.document.division) } ?? false
    }

    /// Events from integrations cannot name a queue, because their attributes stay encrypted here.
    private mutating func scanned() async throws -> Scan {
        if let scan { return scan }
        var list = ArchiveList(members.map(\.id.entity), after: .start, count: 200, system.node)
        var result = Scan()
        var confirmed: Set<ConversationID> = []
        var count = 0
        while count < Self.scanLimit, let item = try await list.next() {
            count += 1
            let event = try JourneyEvent(archived: item.content)
            guard let id = event.conversation else { continue }
            if event.isUnverified { result.unverified.insert(id) }
            if event.type == JourneyEvent.Kind.customerConfirmedEvent.rawValue { confirmed.insert(id) }
            if isAtCreation(event.time) { result.origin = id }
            guard let queue = event.attributes.first(where: { $0.name == "queue" }) else { continue }
            if result.queues[id] == nil || event.type == JourneyEvent.Kind.acdStartEvent.rawValue {
                result.queues[id] = QueueID(queue.value)
            }
        }
        result.unverified.subtract(confirmed)
        result.unverified.formUnion(members.flatMap(\.history.unlinked))
        result.isComplete = count < Self.scanLimit
        scan = result
        return result
    }
}
