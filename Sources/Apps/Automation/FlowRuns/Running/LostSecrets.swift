import AppCore
import FlowEngine
import Foundation
import TandemSDK
import TextAnalysis

/// Decides from the transcript whether a message may be a secret, after the database has lost the rows that knew.
package struct LostSecrets {
    /// What is known about a message of the customer.
    package struct Arrival {
        let time: Date
        let mayBeRepeated: Bool
        let writtenAt: Date?
        let isAmongRepeats: Bool

        /// - Parameters:
        ///   - mayBeRepeated: whether its sender can repeat a message without the cluster noticing.
        ///   - isAmongRepeats: whether such repeats are due now, in any order.
        package init(at time: Date, mayBeRepeated: Bool = false, writtenAt: Date? = nil, isAmongRepeats: Bool = false) {
            self.time = time
            self.mayBeRepeated = mayBeRepeated
            self.writtenAt = writtenAt
            self.isAmongRepeats = isAmongRepeats
        }
    }

    /// Providers repeat a message for this long.
    package static let redeliveryPeriod: TimeInterval = 7 * 86_400
    /// A flow that ended this long after the customer's last message may have left a question unanswered.
    package static let unansweredAfter: TimeInterval = 10

    /// The recent rollbacks, newest first.
    package let rollbacks: [DatabaseRollback]
    private let services: Services

    package init(_ services: Services) async throws {
        self.services = services
        rollbacks = try await DatabaseRollbacks(services).detected(after: services.now - Self.redeliveryPeriod)
    }

    /// Whether the message may repeat a masked one that has no hash, or answer a sensitive question of a lost run.
    /// - Parameters:
    ///   - id: the thread's latest conversation.
    ///   - affected: the thread's conversations with messages from the time of the lost writes.
    ///   - program: loads the channel's flow.
    package func mayInclude(
        _ arrival: Arrival, after id: String?, affected: [String] = [], program: () async throws -> FlowProgram?
    ) async throws -> Bool {
        guard let id, let start = rollbacks.map(\.start).min() else { return false }
        let cluster = RunEffects.client(services, division: nil)
        // A message that overtook the repeat may have opened a new conversation.
        for other in affected where other != id {
            let messages = try await cluster.ifPresent { try await $0.messages(in: other) }
            if mayRepeat(arrival, oneOf: messages ?? [], since: start, isNext: false) { return true }
        }
        guard let conversation = try await cluster.conversationIfPresent(id), !conversation.isErased else {
            return false
        }
        let detection = rollbacks[0].detectedAt
        let messages = try await cluster.messages(in: id)
        let written = messages.filter { $0.from == "customer" }
        let earlier = written.filter { $0.time <= detection }
        var isNext = true
        if let next = written.first(where: { $0.time > detection }) {
            isNext = next.text == Masking.placeholder && arrival.time < next.time + LateAnswers.burst
        }
        if mayRepeat(arrival, oneOf: messages, since: start, isNext: isNext) { return true }
        guard isNext, let lease = conversation.lease, lease.holder == RunEffects.holder, let last = earlier.last
        else { return false }
        let end: Date = lease.releasedAt ?? .distantFuture
        guard end > start, end > min(detection, last.time + Self.unansweredAfter),
            messages.contains(where: { $0.number > last.number && $0.from == "system" && $0.time <= end })
        else { return false }
        return try await program()?.mayAskForSecrets ?? true
    }

    /// Below version floor 3, a masked message has no payload that could hold its hash.
    /// - Parameter isNext: whether the customer has written nothing else since the loss.
    private func mayRepeat(_ arrival: Arrival, oneOf messages: [Message], since start: Date, isNext: Bool) -> Bool {
        let earlier = messages.filter { $0.from == "customer" && $0.time <= rollbacks[0].detectedAt }
        let unhashed = earlier.last { $0.payload == nil && $0.text.contains(Masking.placeholder) }
        guard arrival.mayBeRepeated, let unhashed, unhashed.time >= start else { return false }
        guard let writtenAt = arrival.writtenAt else { return isNext || arrival.isAmongRepeats }
        return writtenAt <= unhashed.time + 1
    }
}
