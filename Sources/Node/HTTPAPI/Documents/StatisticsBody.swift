internal import JSONDocuments
import Primitives
import Routing

/// Statistics in JSON (routing-semantics 10).
enum StatisticsBody {
    static let counts: [(name: String, value: any KeyPath<ContactCounts, UInt64> & Sendable)] = [
        ("offered", \.offered), ("answered", \.answered), ("abandoned", \.abandoned),
        ("shortAbandons", \.shortAbandons), ("flowOuts", \.flowOuts), ("unanswered", \.unanswered),
        ("declined", \.declined), ("transfers", \.transfers), ("handled", \.handled), ("leftQueue", \.leftQueue),
    ]

    /// Absent where nothing was counted.
    static let seconds: [(name: String, value: @Sendable (ContactCounts) -> Double?)] = [
        ("averageSpeedOfAnswerSeconds", { $0.answered > 0 ? $0.waited.seconds / Double($0.answered) : nil }),
        ("longestWaitSeconds", { $0.answered + $0.abandoned > 0 ? $0.longestWait.seconds : nil }),
        ("averageHandleSeconds", { $0.handled > 0 ? $0.times.total.seconds / Double($0.handled) : nil }),
        ("talkSeconds", { $0.handled > 0 ? $0.times.talk.seconds : nil }),
        ("holdSeconds", { $0.handled > 0 ? $0.times.hold.seconds : nil }),
        ("afterContactWorkSeconds", { $0.handled > 0 ? $0.times.afterContactWork.seconds : nil }),
    ]

    /// One row of a report: a queue and medium, or a sum of several.
    struct Line {
        var queue: QueueID?
        var media: MediaType?
        /// The row's further dimension, and its value.
        var subject: StatisticsReport.Subject?
        var name: String?
        var counts = ContactCounts()
        /// The counts of the media that have a service-level target.
        var withGoal = ContactCounts()
        /// The number waiting now. Only a queue's row has it.
        var waiting: UInt64?
        /// An agent's time on queue, and the part of it with assigned work.
        var staffed = TimeSpan.zero
        var occupied = TimeSpan.zero

        /// Whether a count applies to this row. Agents do not see every event, and a wrap-up code covers only handled
        /// work.
        private func isCounted(_ name: String) -> Bool {
            switch subject {
            case .agent: ["offered", "answered", "unanswered", "declined", "handled"].contains(name)
            case .wrapUpCode: name == "handled"
            case .serviceLine: false
            case .skill, nil: true
            }
        }

        private var promptRate: Double { Double(counts.answeredInTime) / Double(counts.answered) }

        var body: JSONValue {
            var members: [(String, JSONValue?)] = [
                ("queue", queue.map { .text($0.key) }), ("media", media.map { .text($0.description) }),
                (subject?.rawValue ?? "", name.map { .text($0) }),
            ]
            members.append(("waiting", waiting.map { .integer(Int64(clamping: $0)) }))
            if subject == .serviceLine { members.append(("turnedAway", .integer(Int64(clamping: counts.offered)))) }
            members += StatisticsBody.counts.map { count in
                (count.name, isCounted(count.name) ? .integer(Int64(clamping: counts[keyPath: count.value])) : nil)
            }
            members += StatisticsBody.seconds.map { one in (one.name, one.value(counts).map { .number($0) }) }
            members += [
                ("abandonRate", isCounted("abandoned") ? counts.abandonRate.map(JSONValue.number) : nil),
                ("serviceLevel", withGoal.serviceLevel.map { .number($0) }),
                ("acceptedPromptly", subject == .agent ? .integer(Int64(clamping: counts.answeredInTime)) : nil),
                ("promptRate", subject == .agent && counts.answered > 0 ? .number(promptRate) : nil),
                ("onQueueSeconds", staffed > .zero ? .number(staffed.seconds) : nil),
                ("occupancy", staffed > .zero ? .number(occupied.seconds / staffed.seconds) : nil),
            ]
            return .object(members.compactMap { name, value in value.map { .init(name, $0) } })
        }
    }
}
