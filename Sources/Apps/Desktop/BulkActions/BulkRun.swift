import AppCore
import Database
import Foundation
import JSONDocuments
import Labels
import TandemSDK

/// Makes one change to each of several conversations, with the user's own rights. A failure stops no other.
///
/// A repetition is safe, because a conversation that already is as requested is left alone.
struct BulkRun: Sendable {
    private static let concurrency = 8
    /// No conversation is started after this time, so that the results arrive before a client gives up.
    private static let timeLimit = Duration.seconds(10)

    let change: BulkChange
    let reason: String?
    /// The request's idempotency key. The cluster keeps keys apart by path, so all conversations share it.
    let key: String?
    let user: Principal
    let services: Services

    private var cluster: TandemClient { services.cluster.client(for: user) }

    /// Returns the results in the order of `ids`.
    /// - Throws: a 422 ``Problem``, before any change, if the user has no such agent, queue or label.
    func perform(on ids: [String]) async throws -> [BulkResult] {
        try await checkTarget()
        let deadline = ContinuousClock.now + Self.timeLimit
        return await withTaskGroup(of: BulkResult.self) { group in
            var results: [String: BulkResult] = [:]
            for (index, id) in ids.enumerated() {
                if index >= Self.concurrency, let result = await group.next() { results[result.conversation] = result }
                group.addTask { await result(of: id, deadline: deadline) }
            }
            for await result in group { results[result.conversation] = result }
            return ids.compactMap { results[$0] }
        }
    }

    private func checkTarget() async throws {
        func require(_ kind: DocumentKind, _ id: String, _ field: String) async throws {
            let found: DocumentSummary? = try await cluster.ifPresent { try await $0.configuration(kind, id) }
            guard let found, user.seesInCluster(found.division ?? "") else {
                throw Problem.invalid("/\(field)", "names no \(field) of your divisions")
            }
        }
        switch change {
        case .assign(let agent, _): try await require(.agents, agent, "agent")
        case .move(let queue): try await require(.queues, queue, "queue")
        case .label(let added, _):
            try user.require(.applyLabels)
            for id in added {
                let label = try await ConfigurationStore<Label>(services).document(id, in: services.database)
                guard let label, user.seesInCluster(label.division ?? "") else {
                    throw Problem.invalid("/labels", "\"\(id)\" is no label of your divisions")
                }
            }
        case .snooze(let until): if until <= services.now { throw Problem.invalid("/until", "must be in the future") }
        case .prioritize, .end: break
        }
    }

    private func result(of id: String, deadline: ContinuousClock.Instant) async -> BulkResult {
        do {
            guard ContinuousClock.now < deadline else {
                throw Problem.unavailable("The request ran out of time before this conversation. Nothing changed.")
            }
            guard let conversation = try await cluster.conversationIfPresent(id),
                user.seesInCluster(conversation.division)
            else { throw Problem.notFound("conversation '\(id)'") }
            return BulkResult(id, try await apply(to: conversation) ? .changed : .unchanged)
        } catch {
            let problem = Problem(error)
            if problem.status == 500 { services.failures.report("a bulk action failed for a conversation", error) }
            return BulkResult(id, failure: problem)
        }
    }

    /// Returns false if there was nothing to change.
    private func apply(to conversation: Conversation) async throws -> Bool {
        let hasEnded = conversation.stateValue == .ended
        var edit = ConversationChange()
        edit.reason = reason
        switch change {
        case .label(let added, let removed): return try await label(conversation, adding: added, removing: removed)
        case .end where hasEnded: return false
        case _ where hasEnded: throw Problem.conflict("The conversation has ended.")
        case .end: try await intervene(.end, in: conversation)
        case .assign(let agent, let force):
            guard conversation.owner != agent else { return false }
            let isWaiting = conversation.owner == nil
            try await intervene(
                isWaiting ? .assign(agent: agent, force: force) : .transfer(.agent(agent)), in: conversation)
        case .move(let queue) where queue == conversation.queue: return false
        case .move(let queue) where conversation.owner != nil:
            try await intervene(.transfer(.queue(queue)), in: conversation)
        case .move(let queue):
            edit.queue = queue
            try await cluster.changeConversation(conversation.id, edit)
        case .prioritize(let priority):
            guard conversation.priority != priority else { return false }
            edit.priority = priority
            try await cluster.changeConversation(conversation.id, edit)
        case .snooze(let until): try await intervene(.snooze(until: until), in: conversation)
        }
        return true
    }

    /// The cluster does not see this change, so the applications audit it.
    private func label(_ conversation: Conversation, adding: [String], removing: [String]) async throws -> Bool {
        let store = ConversationLabels(services)
        let before = try await store.labels(of: conversation.id).map(\.id)
        guard !adding.allSatisfy(before.contains) || removing.contains(where: before.contains) else { return false }
        try await store.change(LabelChange(add: adding, remove: removing), on: conversation) { labels, transaction in
            let after = JSONValue.fields([
                "labels": .list(labels.map { .text($0.id) }), "reason": reason.map(JSONValue.text),
            ])
            try await AuditLog.record(
                kind: "conversation-labels", id: conversation.id, before: ["labels": .list(before.map(JSONValue.text))],
                after: after, by: user, at: services.now, in: transaction)
        }
        return true
    }

    private func intervene(_ intervention: ConversationIntervention, in conversation: Conversation) async throws {
        try await cluster.intervene(intervention, inConversation: conversation.id, reason: reason, key: key)
    }
}
