import AppCore
import TandemSDK

/// Decides whether a visitor may see the greeting of a conversation's treatment.
struct TreatmentGreeting {
    /// The fields by which the cluster chooses a treatment.
    private struct Rule: Decodable, Sendable {
        struct Condition: Decodable, Sendable {}

        let id: String
        let order: Int?
        let mediaTypes: [String]?
        let queues: [String]?
        let conditions: [Condition]?
        let table: String?
    }

    let cluster: TandemClient

    /// - Parameter hidingRecord: the visitor is routed by a typed address, and must learn nothing about its customer.
    func text(for conversation: Conversation, hidingRecord: Bool) async -> String? {
        guard let greeting = conversation.treatment?.message?.trimmed else { return nil }
        guard hidingRecord else { return greeting }
        return await isSameForEveryone(conversation) ? greeting : nil
    }

    /// A general greeting counts only if no treatment with conditions comes first, or its absence would reveal those.
    /// Returns false if the treatments cannot be read.
    private func isSameForEveryone(_ conversation: Conversation) async -> Bool {
        guard let page = try? await cluster.configurations(.treatments, as: Rule.self), page.nextCursor == nil,
            let applied = page.items.first(where: { $0.id == conversation.treatment?.id }),
            (applied.conditions ?? []).isEmpty,
            // A table can choose the queue by the customer's record, and the greeting can name the queue.
            applied.table == nil
        else { return false }
        return !page.items.contains { rule in
            (rule.order ?? 0, rule.id) < (applied.order ?? 0, applied.id)
                && rule.mediaTypes?.contains(conversation.mediaType) != false
                && rule.queues?.contains(conversation.queue) != false
        }
    }
}
