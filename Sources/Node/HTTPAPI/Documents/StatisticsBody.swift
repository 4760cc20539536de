internal import JSONDocuments
import Primitives
import Routing

/// Figures in JSON (routing-semantics 10).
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

    /// Of one queue and medium, or of several together.
    struct Line {
        var queue: QueueID?
        var media: MediaType?
        /// What else it is about, and its name.
        var subject: StatisticsReport.Subject?
        var name: String?
        var counts = ContactCounts()
        /// Those that have a goal for the time of answers.
        var withGoal = ContactCounts()
        /// Now, in the line of a queue.
        var waiting: UInt64?
        /// Of an agent, the time on queue, and of it that with work in hand.
        var staffed = TimeSpan.zero
        var occupied = TimeSpan.zero

        /// Agents do not hear of everything that happens to a customer, and a code belongs to what was handled.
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
