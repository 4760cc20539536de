import Database
import Foundation
import JSONDocuments
import Synchronization
import TandemSDK

/// A transient notification between the parts of the applications, on all instances. It carries ids, never content.
package struct Signal: Codable, Hashable, Sendable {
    /// Identifies a signal that also travels through the ``RightsRelay``.
    package struct Stamp: Codable, Hashable, Sendable {
        let id: String
        let time: Date
        /// Whether it arrived only through the relay, and so can be old.
        var wasMissed = false

        package init(id: String, time: Date) {
            self.id = id
            self.time = time
        }
    }

    package let topic: String
    package let name: String
    package let details: [String: String]
    package var stamp: Stamp?

    package init(_ name: String, on topic: String, _ details: [String: String] = [:]) {
        self.topic = topic
        self.name = name
        self.details = details
    }
}

/// Delivers the cluster's conversation events, and signals, to this instance's subscribers by topic.
package final class Hub: Sendable {
    package enum Update: Sendable {
        case event(TandemEvent)
        case signal(Signal)
        /// Events or signals may have been missed.
        case reset
    }

    /// Receives updates for as long as it is retained.
    package final class Subscription: Sendable {
        private let hub: Hub
        private let topic: String

        fileprivate init(hub: Hub, topic: String) {
            self.hub = hub
            self.topic = topic
        }

        deinit {
            let removed = hub.subscribers.withLock { subscribers in
                defer { if subscribers[topic]?.isEmpty ?? false { subscribers[topic] = nil } }
                return subscribers[topic]?.removeValue(forKey: ObjectIdentifier(self))
            }
            // The receiver may own further subscriptions, so it is released outside the lock.
            withExtendedLifetime(removed) {}
        }
    }

    private struct Envelope: Codable {
        let instance: String
        let signals: [Signal]
    }

    /// Signals that wait to be sent to other instances; more are dropped.
    private static let outboxLimit = 10_000
    /// Signals are collected for this long after each send, so that typing does not cost a statement for every visitor.
    private static let sendInterval = Duration.milliseconds(100)
    /// A notification holds less than 8,000 bytes, and a signal at most 500.
    private static let signalsPerNotification = 15
    /// A reset replaces more unsent signals than this.
    private static let retryLimit = 1_000
    private static let resetTopic = "*"
    /// The topic on which this instance signals that PostgreSQL has failed or returned.
    package static let databaseTopic = "database"
    /// The topic of all work items' events.
    package static let workItemTopic = "workitems"

    private let instance = Signer.randomID()
    private let listener: NotificationListener
    private let subscribers = Mutex<[String: [ObjectIdentifier: @Sendable (Update) -> Void]]>([:])
    private let outbox = Mutex<[Signal]>([])
    private let wakeUps = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let isFollowing = Atomic(false)
    private let stampedTopics = Mutex<Set<String>>([])
    let clock: AppClock

    init(listener: NotificationListener, clock: AppClock) {
        self.listener = listener
        self.clock = clock
    }

    /// The topic of a conversation's events and signals.
    package static func topic(conversation id: String) -> String { "conversation/\(id)" }

    /// The topic of the conversations' events that name an agent.
    package static func topic(agent id: String) -> String { "agent/\(id)" }

    var isFollowingCluster: Bool { isFollowing.load(ordering: .relaxed) }

    /// - Parameter receive: called on the publisher's task, so it must not block.
    package func subscribe(to topic: String, _ receive: @escaping @Sendable (Update) -> Void) -> Subscription {
        let subscription = Subscription(hub: self, topic: topic)
        subscribers.withLock { $0[topic, default: [:]][ObjectIdentifier(subscription)] = receive }
        return subscription
    }

    func stampSignals(on topics: [String]) { stampedTopics.withLock { $0.formUnion(topics) } }

    /// Delivers a signal here at once, and to other instances as soon as PostgreSQL passes it on.
    package func publish(_ signal: Signal) {
        if let batch = PendingBatch.current {
            return batch.signals.withLock { if !$0.contains(signal) { $0.append(signal) } }
        }
        var signal = signal
        if stampedTopics.withLock({ $0.contains(signal.topic) }) {
            signal.stamp = Signal.Stamp(id: Signer.randomID(), time: clock.now)
        }
        deliver(.signal(signal), to: signal.topic)
        outbox.withLock { if $0.count < Self.outboxLimit { $0.append(signal) } }
        wakeUps.continuation.yield()
    }

    /// Delivers a signal only to this instance's subscribers.
    package func publishLocally(_ signal: Signal) { deliver(.signal(signal), to: signal.topic) }

    /// Delivers a signal to all instances, including this one, if the transaction commits.
    package func publish(_ signal: Signal, onCommitOf transaction: any SQLExecutor) async throws {
        let envelope = try TandemJSON.encode(Envelope(instance: "", signals: [signal]))
        try await listener.publish(String(decoding: envelope, as: UTF8.self), in: transaction)
    }

    /// Returns once PostgreSQL has passed on these published signals. Other instances may get them twice.
    func confirm(_ signals: Set<Signal>) async throws {
        outbox.withLock { $0.removeAll(where: signals.contains) }
        do {
            try await send(Array(signals))
        } catch {
            outbox.withLock { $0 += signals.prefix(max(0, Self.outboxLimit - $0.count)) }
            wakeUps.continuation.yield()
            throw error
        }
    }

    private func send(_ signals: [Signal]) async throws {
        for start in stride(from: 0, to: signals.count, by: Self.signalsPerNotification) {
            let envelope = Envelope(
                instance: instance, signals: Array(signals[start...].prefix(Self.signalsPerNotification)))
            try await listener.publish(envelope.jsonText())
        }
    }

    /// Makes the subscribers on all instances read their state again.
    func publishReset() { publish(Signal("reset", on: Self.resetTopic)) }

    /// Sends and receives signals until the task is cancelled.
    @Sendable func exchangeSignals() async {
        async let receiving: Void = listener.listen(reconnected: resetAll) { payload in
            guard let envelope = try? TandemJSON.decode(Envelope.self, from: Array(payload.utf8)),
                envelope.instance != instance
            else { return }
            for signal in envelope.signals { deliver(.signal(signal), to: signal.topic) }
        }
        var pause = RetryPause()
        for await _ in wakeUps.stream where !Task.isCancelled {
            let signals = outbox.withLock { outbox in
                defer { outbox = [] }
                return outbox
            }
            do {
                try await send(signals)
                pause.reset()
            } catch {
                // The other instances may have stayed connected, and would not know that they have missed signals.
                var again = [Signal("reset", on: Self.resetTopic)]
                if case DatabaseError.unavailable = error, signals.count <= Self.retryLimit { again = signals }
                outbox.withLock { $0 = again + $0 }
                wakeUps.continuation.yield()
                await pause.sleep()
            }
            try? await Task.sleep(for: Self.sendInterval)
        }
        await receiving
    }

    /// Follows all conversations on one stream until the task is cancelled.
    func followConversations(_ client: TandemClient, _ failures: FailureLog) async {
        var pause = RetryPause(first: .seconds(1), longest: .seconds(4))
        repeat {
            var hasOpened = false
            do {
                try await client.follow(["conversation:*"], renewEvery: ClusterGateway.streamRenewal) { update in
                    switch update {
                    case .event(let event):
                        deliver(.event(event), to: event.subject)
                        if event.type.hasPrefix("com.tandem.workitem.") {
                            deliver(.event(event), to: Self.workItemTopic)
                        }
                        if let agent = event.document.string(at: "data", "agent") {
                            deliver(.event(event), to: Self.topic(agent: agent))
                        }
                    case .reset: resetAll()
                    case .unavailable: isFollowing.store(false, ordering: .relaxed)
                    case .opened:
                        isFollowing.store(true, ordering: .relaxed)
                        // Later openings resume, but the first has no position to resume from.
                        if !hasOpened { resetAll() }
                        hasOpened = true
                    }
                }
            } catch {
                isFollowing.store(false, ordering: .relaxed)
                if !Task.isCancelled { failures.report("the cluster refused the event stream", error) }
            }
            if hasOpened { pause.reset() }
        } while await pause.sleep()
    }

    func deliver(_ update: Update, to topic: String) {
        guard topic != Self.resetTopic else { return resetAll() }
        var topic = topic
        if case .signal(let signal) = update, topic == TabAudience.topic { topic = TabAudience(of: signal).localTopic }
        for receive in subscribers.withLock({ Array(($0[topic] ?? [:]).values) }) { receive(update) }
    }

    private func resetAll() {
        for receive in subscribers.withLock({ $0.values.flatMap(\.values) }) { receive(.reset) }
    }
}
