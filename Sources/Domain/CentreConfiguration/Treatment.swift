public import Primitives

/// A rule that adjusts routing and messages for matching customers.
///
/// Only the first matching treatment, in order, is applied.
// api: blank=.init(name: "")
public struct Treatment: Sendable, Equatable, WireValue {  // wire: since=23
    public static let conditionLimit = 20
    public static let queueLimit = 500

    public var name: String  // api: .name required
    /// Only the matching treatment with the lowest value applies. Ties go to the first id.
    // api: .integer(-1_000_000...1_000_000)
    public var order: Int32 = 0  // wire: as=signed
    /// Absent: all.
    public var media: MediaSet = []  // api: .mediaSet name=mediaTypes omitDefault
    /// Absent: all.
    // api: .set(.queue, 1...queueLimit) omitDefault
    public var queues: [QueueID] = []  // wire: limit=Self.queueLimit
    /// All conditions must hold. Without any, the treatment applies to all customers, even unidentified ones.
    // api: .list(.condition, 0...conditionLimit)
    public var conditions: [Condition] = []  // wire: limit=Self.conditionLimit
    /// Added to the interaction's priority.
    // api: .priority
    public var priority: Int32 = 0  // wire: as=signed
    /// Added to the interaction's skills.
    // api: .requestedSkills
    public var skills: [SkillRequest] = []  // wire: limit=RoutingRequest.skillLimit
    /// The agents to try first, unless the interaction names its own.
    public var agent: AgentID?  // api: .agent
    /// The customer's greeting, with {{name|customer}}, {{segment}}, {{queue}} and {{attributes.NAME}}; after |
    /// comes the text for an unknown value.
    public var message: MessageTemplate?  // api: .template name=messageTemplate
    /// The reply to an email or a text message, instead of messageTemplate.
    public var acknowledgement: MessageTemplate?  // api: .template then=.messageFormat
    /// An explanation for the agent who is offered the interaction.
    public var agentMessage: String?  // api: .text(1...500)
    /// A published decision table whose outputs choose the queue, add skills and replace this treatment's priority.
    // api: .identifier
    public var table: String?  // wire: since=24

    public init(name: String) { self.name = name }

    /// - Parameter facts: nil if the customer is unknown.
    func fits(_ work: NewConversation, _ facts: CustomerFacts?) -> Bool {
        let isMeant = media.isEmpty ? work.media != .workitem : media.contains(work.media)
        guard isMeant, queues.isEmpty || queues.contains(work.queue) else { return false }
        return conditions.isEmpty || (facts.map { facts in conditions.allSatisfy { $0.holds(for: facts) } } ?? false)
    }
}

extension Treatment {
    /// A condition on a customer's data.
    public struct Condition: Sendable, Equatable, WireValue {
        public enum Fact: String, Sendable, CaseIterable {
            case segment
            /// A profile attribute, selected by name.
            case attribute
            /// The treatment that was applied last.
            case lastTreatment
            case repeatContacts, abandonedContacts, pendingInteractions

            public var isNumber: Bool {
                switch self {
                case .segment, .attribute, .lastTreatment: false
                case .repeatContacts, .abandonedContacts, .pendingInteractions: true
                }
            }
        }

        public static let valueLimit = 100

        public let fact: Fact
        /// The attribute's name.
        public let name: String?
        /// For a text fact: the accepted values.
        public let values: [String]
        /// For a numeric fact: the inclusive bounds.
        public let minimum: Int64?
        public let maximum: Int64?

        public init(
            _ fact: Fact, name: String? = nil, isOneOf values: [String] = [], minimum: Int64? = nil,
            maximum: Int64? = nil
        ) {
            self.fact = fact
            self.name = name
            self.values = values
            self.minimum = minimum
            self.maximum = maximum
        }

        func holds(for facts: CustomerFacts) -> Bool {
            switch fact {
            case .segment: facts.profile.segment.map(values.contains) ?? false
            case .attribute: facts.profile.attributes.contains { $0.name == name && values.contains($0.value) }
            case .lastTreatment: facts.lastTreatment.map(values.contains) ?? false
            case .repeatContacts: isWithin(facts.contacts)
            case .abandonedContacts: isWithin(facts.abandoned)
            case .pendingInteractions: isWithin(facts.pending)
            }
        }

        private func isWithin(_ number: Int) -> Bool {
            Int64(number) >= minimum ?? .min && Int64(number) <= maximum ?? .max
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(fact.rawValue)
            writer.write(name)
            writer.write(values)
            writer.write(optional: minimum.map { UInt64(bitPattern: $0) })
            writer.write(optional: maximum.map { UInt64(bitPattern: $0) })
        }

        public init(from reader: inout ByteReader) throws(WireError) {
            let text = try reader.readString()
            guard let fact = Fact(rawValue: text) else { throw .unknownTag("fact", text.utf8.count) }
            self.fact = fact
            name = try reader.readOptional()
            values = try reader.readList(limit: Self.valueLimit)
            minimum = (try reader.readOptionalNumber()).map { Int64(bitPattern: $0) }
            maximum = (try reader.readOptionalNumber()).map { Int64(bitPattern: $0) }
        }
    }
}

/// The customer data that rules can use when an interaction arrives. The counts exclude that interaction.
public struct CustomerFacts: Sendable, Equatable {
    public var profile: CustomerProfile
    /// The contacts that ended recently.
    public var contacts: Int
    /// Those of `contacts` that the customer abandoned.
    public var abandoned: Int
    /// The open conversations.
    public var pending: Int
    public var lastTreatment: String?

    public init(_ view: CustomerView, at now: Instant) {
        profile = view.profile
        (contacts, abandoned) = view.history.contacts(at: now)
        pending = view.history.open.count
        lastTreatment = view.history.lastTreatment
    }
}

extension CentreState {
    /// The id of the first treatment that fits.
    /// - Parameter facts: nil if the customer is unknown.
    public func treatment(of work: NewConversation, _ facts: CustomerFacts?) -> String? {
        treatments.filter { $0.value.document.fits(work, facts) }
            .min { ($0.value.document.order, $0.key) < ($1.value.document.order, $1.key) }?.key
    }

    /// Applies the first treatment that fits. `queue` and `priority` are the outputs of its table, if it has one.
    public func treat(
        _ work: inout NewConversation, _ facts: CustomerFacts?, queue: QueueID? = nil, priority: Int32? = nil
    ) {
        guard let id = treatment(of: work, facts), let treatment = treatments[id]?.document else { return }
        work.queue = queue ?? work.queue
        // The greeting must not show a customer's record to a person who has not proved to be that customer.
        let claimed = CustomerProfile(name: work.attributes.first { $0.name == "visitorName" }?.value)
        let applied = AppliedTreatment(id, treatment, of: work, work.basis.isProof ? facts?.profile : claimed)
        work.treatment = applied
        work.routing.agentMessage = applied.agentMessage
        work.routing.priority = Int32(clamping: Int64(work.routing.priority) + Int64(priority ?? treatment.priority))
        // The interaction's own skills and target take precedence over the treatment's.
        let own = Set(work.routing.skills.map(\.skill))
        let added = treatment.skills.filter { !own.contains($0.skill) }
        work.routing.skills += added.prefix(RoutingRequest.skillLimit - work.routing.skills.count)
        work.routing.targets.direct = work.routing.targets.direct ?? treatment.agent
    }
}

extension AppliedTreatment {
    init(_ id: String, _ treatment: Treatment, of work: NewConversation, _ profile: CustomerProfile?) {
        let isWritten = work.media == .email || work.media == .message
        let template = isWritten ? treatment.acknowledgement ?? treatment.message : treatment.message
        self.init(id, message: template?.text(for: profile, in: work.queue), agentMessage: treatment.agentMessage)
    }
}
