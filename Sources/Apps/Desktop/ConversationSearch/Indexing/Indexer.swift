import AppCore
import Bots
import Database
import TandemSDK

/// Reads queued conversations and brings their entries up to date. Any number of instances can do this at once.
struct Indexer: Sendable {
    /// All changes of this period share their statements.
    private static let interval = Duration.seconds(15)
    private static let batchSize = 50
    private static let concurrentReads = 4
    /// A statement takes no further entry beyond this many terms, so that long mails cannot make it time out.
    private static let statementTerms = 50_000
    /// A search indexes the changes that it could see first, if there are no more than this and it takes no longer.
    private static let catchUpLimit = 25
    private static let catchUpTime = Duration.seconds(2)

    let services: Services

    private var queue: IndexQueue { IndexQueue(services) }

    func run() async {
        let loop = services.scheduler.loop("search index", every: Self.interval, followsClock: true)
        await loop.woken(by: IndexScan.signal.topic, on: services.hub).run {
            var hasMore = services.hasDatabase
            while hasMore, !Task.isCancelled {
                let hasScanned = await attempt { try await IndexScan(services: services).advance() }
                let wasFull = await attempt {
                    let items = try await queue.claimDue(limit: Self.batchSize)
                    return try await index(items) > 0 && items.count == Self.batchSize
                }
                hasMore = hasScanned || wasFull
            }
        }
    }

    /// Lets the user find what has just happened. In a busy centre it leaves the work to the next round.
    func catchUp(for user: Principal) async {
        // The next round meets the same failures, and reports them.
        _ = try? await withTimeLimit(Self.catchUpTime) {
            let consumer = SearchConsumer(services: services)
            let events = try await consumer.unappliedEvents(services) ?? []
            let changes = consumer.changes(in: events).filter { user.sees($0.division?.nonBlank) }
            let customers = SearchConsumer.customers(in: events)
            guard Set(changes.map(\.conversation) + customers).count <= Self.catchUpLimit else { return }
            try await queue.add(changes)
            try await queue.add(ofCustomers: customers)
            let items = try await queue.changes(visibleTo: user, limit: Self.catchUpLimit + 1)
            if items.count <= Self.catchUpLimit { try await index(items) }
        }
    }

    private func attempt(_ step: () async throws -> Bool) async -> Bool {
        do {
            return try await step()
        } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {
            return false
        } catch {
            if !Task.isCancelled { services.failures.report("the search of conversations is not up to date", error) }
            return false
        }
    }

    /// Returns the number of conversations that could be read. The others stay queued, and searches name them.
    @discardableResult
    private func index(_ items: [IndexQueue.Item]) async throws -> Int {
        try await index(items, continuing: IndexStore(services).headers(of: items))
    }

    /// Reads only the new messages of a long entry, and then all if anything else has changed.
    private func index(_ items: [IndexQueue.Item], continuing headers: [String: EntryHeader]) async throws -> Int {
        var contents: [String: IndexEntry.Content] = [:]
        var failed: [String] = []
        for start in stride(from: 0, to: items.count, by: Self.concurrentReads) {
            let ids = items[start...].prefix(Self.concurrentReads).map(\.conversation)
            for (id, result) in await read(ids, continuing: headers) {
                switch result {
                case .success(let content): contents[id] = content
                case .failure(let error):
                    try Task.checkCancellation()
                    services.failures.report("a conversation could not be indexed", error, ["conversation": "\(id)"])
                    failed.append(id)
                }
            }
        }
        try await queue.postpone(failed: failed)
        try await IndexStore(services).complete(&contents)
        var current = items.filter { !failed.contains($0.conversation) }
        let changed = Set(contents.filter { !IndexEntry.canBeMade(of: $0.value) }.keys)
        let repeated = current.filter { changed.contains($0.conversation) }
        current.removeAll { changed.contains($0.conversation) }
        try await save(contents, for: current)
        return repeated.isEmpty ? current.count : try await current.count + index(repeated, continuing: [:])
    }

    private func save(_ contents: [String: IndexEntry.Content], for items: [IndexQueue.Item]) async throws {
        var entries: [IndexEntry] = []
        var start = 0
        for (index, item) in items.enumerated() {
            if let content = contents[item.conversation] { entries.append(IndexEntry(content)) }
            guard index == items.count - 1 || entries.reduce(0, { $0 + $1.terms.count }) >= Self.statementTerms else {
                continue
            }
            let isWhole = { (entry: IndexEntry) in contents[entry.conversation]?.continued == nil }
            try await IndexStore(services).save(
                entries.filter(isWhole), additions: entries.filter { !isWhole($0) }, for: Array(items[start...index]))
            entries = []
            start = index + 1
        }
    }

    private func read(
        _ ids: [String], continuing headers: [String: EntryHeader]
    ) async -> [String: Result<IndexEntry.Content?, any Error>] {
        await withTaskGroup(of: (String, Result<IndexEntry.Content?, any Error>).self) { group in
            for id in ids {
                group.addTask {
                    do {
                        let content = try await read(id, after: headers[id])
                        return (id, .success(content))
                    } catch { return (id, .failure(error)) }
                }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    /// Returns nil for a conversation that must have no entry.
    private func read(_ id: String, after header: EntryHeader?) async throws -> IndexEntry.Content? {
        let cluster = services.searchClient
        guard let conversation = try await cluster.conversationIfPresent(id), !conversation.isErased,
            conversation.mediaTypeValue != .workitem
        else { return nil }
        let known = header?.lastNumber ?? 0
        var read = MessageList(items: [])
        if conversation.messageCount ?? 0 > known {
            read = try await cluster.messageList(in: id, after: known, limit: IndexEntry.messageLimit)
        }
        var content = IndexEntry.Content(conversation, messages: read, after: header)
        if content.lastNumber > 0 {
            let context = try await services.context(of: conversation, quotesAfter: .max)
            content.messages = content.messages.filter(context.isCurrent)
            content.withdrawn = context.messages.filter { $0.replacedBy != nil || $0.isDeleted }.map(\.number)
        }
        if let customer = conversation.customerId { content.customers = try await cluster.customerRecords([customer]) }
        if let primary = content.customers.first?.mergedInto {
            content.customers += try await cluster.customerRecords([primary])
        }
        return content
    }
}
