public import Primitives

/// Rules that raise the priority of a waiting work item.
// api: name=Reprioritisation
public struct Reprioritisation: Sendable, Equatable, WireValue {  // wire: since=24
    // api: name=PriorityCondition
    public struct Condition: Sendable, Equatable, WireValue {  // wire: since=24
        public var attribute = ""  // api: .text(1...64) required
        /// The attribute must have one of these values.
        // api: .set(.attributeValue, 1...100) required
        public var values: [String] = []  // wire: limit=100

        public init() {}
    }

    // api: name=PriorityRule validated
    public struct Rule: Sendable, Equatable, WireValue {  // wire: since=24
        /// The rule starts this long before the due date, or before the SLA deadline of an item without one.
        public var dueWithin: TimeSpan?  // api: .workDelay name=dueWithinSeconds
        /// The rule starts when the item is this old, not counting pauses.
        public var waiting: TimeSpan?  // api: .workDelay name=waitingSeconds
        public var points: Int32 = 1  // api: .integer(1...25_000_000) name=addPriority required
        /// Repeats the rule until it has added the maximum.
        public var period: TimeSpan?  // api: .workDuration name=everySeconds
        /// The most that a repeating rule adds in total.
        public var maximum: Int32?  // api: .integer(1...25_000_000)
        /// All conditions must hold.
        // api: .list(.object(Reprioritisation.Condition.json), 0...10) name=when omitDefault
        public var conditions: [Reprioritisation.Condition] = []  // wire: limit=10

        public init() {}
    }

    public static let ruleLimit = 10

    /// The shortest time between two raises of one item.
    public var interval: TimeSpan = .seconds(60)  // api: .workDuration name=intervalSeconds
    /// The points of all rules add up. Without rules, an item gains 100 points during the last day before it is due.
    // api: .list(.object(Rule.json), 0...ruleLimit)
    public var rules: [Rule] = []  // wire: limit=Self.ruleLimit

    public init() {}
}
