public import Primitives

/// Opening hours with a name, as the centre keeps them.
public struct ScheduleDocument: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String
    public var hours: OpeningHours

    /// Openings of one schedule.
    public static let openingLimit = 100

    public init(name: String, hours: OpeningHours) { (self.name, self.hours) = (name, hours) }
}

/// Where customers come in: numbers and addresses, the queue behind them, and what happens instead while it is closed
/// (routing-semantics 11).
public struct ServiceLine: Sendable, Equatable, WireValue {  // wire: since=23
    /// What becomes of a customer who is not let in.
    public enum Action: Sendable, Equatable, WireValue {  // wire: since=23
        /// Told this, and no more.
        case message(String)  // wire: tag=1
        case queue(QueueID)  // wire: tag=2
        /// To a number outside.
        case number(String)  // wire: tag=3
        /// Offered a callback.
        case callback  // wire: tag=4
        case end  // wire: tag=0
    }

    public struct SpecialDay: Sendable, Equatable, WireValue {  // wire: since=23
        public var name: String
        public var span: OpeningHours.Opening
        public var action: Action

        public init(name: String, span: OpeningHours.Opening, action: Action) {
            (self.name, self.span, self.action) = (name, span, action)
        }
    }

    public struct Emergency: Sendable, Equatable, WireValue {  // wire: since=23
        public var isActive: Bool
        public var action: Action

        public init(isActive: Bool, action: Action) { (self.isActive, self.action) = (isActive, action) }
    }

    public var name: String
    public var queue: QueueID
    public var division = ""
    public var addresses: [String] = []  // wire: limit=Self.addressLimit
    /// nil: always open.
    public var schedule: String?
    /// By the clock of the schedule's zone; the first that applies counts.
    public var specialDays: [SpecialDay] = []  // wire: limit=Self.specialDayLimit
    public var emergency: Emergency?
    public var closedAction = Action.end
    public var skills: [SkillRequest] = []  // wire: limit=RoutingRequest.skillLimit
    public var language: String?
    public var priority: Int32 = 0  // wire: as=signed
    /// What callers choose first; empty: nothing.
    public var menu: [MenuOption] = []  // wire: limit=MenuOption.optionLimit

    public static let addressLimit = 1_000
    public static let specialDayLimit = 200

    public init(name: String, queue: QueueID) { (self.name, self.queue) = (name, queue) }

    /// All that it may do with a customer instead of letting it in, each with its place in the document.
    public var actions: [(pointer: String, action: Action)] {
        [("/closedAction", closedAction)] + (emergency.map { [("/emergency/action", $0.action)] } ?? [])
            + specialDays.enumerated().map { ("/specialDays/\($0.offset)/action", $0.element.action) }
    }
}

/// How a service line receives customers at a moment.
public struct Reception: Sendable, Equatable {
    public enum State: String, Sendable, CaseIterable {
        case open
        case closed
        case specialDay
        case emergency
    }

    public var state: State
    /// nil while it is open.
    public var action: ServiceLine.Action?
    /// Of the special day.
    public var name: String?
    /// When that changes; nil where nobody knows, or nothing changes within a year.
    public var until: Instant?
}

extension ServiceLine {
    /// An emergency comes before a special day, and that before the business hours.
    /// - Parameter hours: those of `schedule`.
    public func reception(at now: Instant, _ hours: OpeningHours?, _ offsets: ZoneOffsets) -> Reception {
        if let emergency, emergency.isActive { return Reception(state: .emergency, action: emergency.action) }
        let days = specialDays.map { day in
            (day, OpeningHours(zone: hours?.zone ?? "", openings: [day.span]).state(at: now, offsets))
        }
        if let place = days.firstIndex(where: { $0.1.isOpen }) {
            // One that stands before it in the list may begin earlier than it ends.
            let until = days[...place].compactMap(\.1.until).min()
            return Reception(state: .specialDay, action: days[place].0.action, name: days[place].0.name, until: until)
        }
        let usual = hours?.state(at: now, offsets) ?? (isOpen: true, until: nil)
        let next = (days.map(\.1.until) + [usual.until]).compactMap(\.self).min()
        return usual.isOpen
            ? Reception(state: .open, until: next) : Reception(state: .closed, action: closedAction, until: next)
    }
}
