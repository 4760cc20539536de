package import JSONDocuments
internal import Primitives
internal import Routing
internal import RuleDocuments

extension Scenario {
    /// The problems of a scenario file, with their locations.
    package struct Unreadable: Error, CustomStringConvertible {
        package let problems: [FieldProblem]
        /// One line for each problem.
        package let description: String

        private static let listedLimit = 100

        init(_ failure: JSONParser.Failure) {
            problems = [FieldProblem("", failure.description)]
            description = failure.description
        }

        init(_ problems: [FieldProblem], in bytes: [UInt8]) {
            let listed = problems.prefix(Self.listedLimit)
            var lines: [String] = zip(listed, JSONParser.locations(of: listed.map(\.pointer), in: bytes)).map {
                "\($0.pointer.isEmpty ? "/" : $0.pointer): \($0.detail), at \($1)"
            }
            if problems.count > listed.count { lines.append("and \(problems.count - listed.count) more") }
            self.problems = problems
            description = lines.joined(separator: "\n")
        }
    }

    /// The most values in one file: enough for a day of a large centre.
    private static let valueLimit = 20_000_000

    /// Reads a file. `expect` holds the expected result, if the file has one.
    package static func read(_ bytes: [UInt8]) throws(Unreadable) -> (scenario: Scenario, expect: JSONValue?) {
        let file: JSONValue
        do throws(JSONParser.Failure) {
            file = try JSONParser.parse(bytes, valueLimit: valueLimit)
        } catch {
            throw Unreadable(error)
        }
        var problems = Schema.scenario.problems(of: file)
        guard problems.isEmpty else { throw Unreadable(problems, in: bytes) }
        var reading = ScenarioReading(file)
        let scenario = reading.scenario()
        problems = reading.problems
        guard problems.isEmpty else { throw Unreadable(problems, in: bytes) }
        return (scenario, file["expect"])
    }
}

/// Reads a file that has passed its schema: resolves names and records contradictions.
struct ScenarioReading {
    private static let drawnLimit = 2e6

    let file: JSONValue
    private(set) var problems: [FieldProblem] = []
    private var queueNames: Set<String> = []
    private var agentNames: Set<String> = []
    private var groupNames: Set<String> = []
    private var interactionNames: Set<String> = []
    private var organization = Utilization()
    private var skillsOf: [String: [HeldSkill]] = [:]

    init(_ file: JSONValue) { self.file = file }

    mutating func note(_ pointer: String, _ detail: String) { problems.append(FieldProblem(pointer, detail)) }

    mutating func scenario() -> Scenario {
        func names(_ list: String) -> Set<String> { Set((file[list]?.list ?? []).compactMap { $0["id"]?.text }) }
        queueNames = names("queues")
        agentNames = names("agents")
        groupNames = names("groups")
        interactionNames = names("interactions")
        organization = Utilization().overridden(by: RuleReading.utilization(file["utilization"]))
        if organization.countsDirectCalls { note("/utilization/countsDirectCalls", "no scenario has direct calls") }

        var scenario = Scenario()
        scenario.queues = each("queues") { $0.queue($1, $2) }
        for (id, members) in each("groups", { $0.group($1, $2) }) { scenario.groups[id] = members }
        scenario.agents = each("agents") { $0.agent($1, $2) }
        scenario.interactions = each("interactions") { $0.interaction($1, $2) }
        scenario.interactions += drawnInteractions()
        scenario.answers = answers()
        scenario.until = file["until"].flatMap(RuleReading.span).map { .zero + $0 }
        scenario.controls = each("controls") { $0.control($1, $2) }.compactMap(\.self)
            .enumerated().sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
        return scenario
    }

    /// Reads each item of a list of the file, with its pointer.
    private mutating func each<Item>(
        _ name: String, _ read: (inout ScenarioReading, JSONValue, String) -> Item
    ) -> [Item] {
        var items: [Item] = []
        for (index, value) in (file[name]?.list ?? []).enumerated() {
            items.append(read(&self, value, "/\(name)/\(index)"))
        }
        return items
    }

    // MARK: names

    mutating func agentID(_ value: JSONValue?, _ pointer: String) -> AgentID? {
        guard let name = value?.text else { return nil }
        if !agentNames.contains(name) { note(pointer, "\(name) is no agent of this file") }
        return AgentID(name)
    }

    mutating func queueID(_ value: JSONValue?, _ pointer: String) -> QueueID? {
        guard let name = value?.text else { return nil }
        if !queueNames.contains(name) { note(pointer, "\(name) is no queue of this file") }
        return QueueID(name)
    }

    mutating func agentIDs(_ value: JSONValue?, _ pointer: String) -> [AgentID] {
        var agents: [AgentID] = []
        for (index, item) in (value?.list ?? []).enumerated() {
            if let agent = agentID(item, "\(pointer)/\(index)") { agents.append(agent) }
        }
        return agents
    }

    mutating func checkGroups(_ groups: [String], _ pointer: String) {
        for group in groups where !groupNames.contains(group) { note(pointer, "\(group) is no group of this file") }
    }

    // MARK: items

    private mutating func group(_ value: JSONValue, _ pointer: String) -> (String, [AgentID]) {
        (value["id"]?.text ?? "", agentIDs(value["members"], "\(pointer)/members"))
    }

    private mutating func agent(_ value: JSONValue, _ pointer: String) -> Scenario.Agent {
        var agent = Scenario.Agent(AgentID(value["id"]?.text ?? ""))
        agent.skills = RuleReading.held(value["skills"])
        agent.utilization = utilization(value["utilization"])
        agent.presence = value["presence"]?.text.flatMap { Presence(name: $0) } ?? .available
        agent.onQueue = value["onQueue"]?.flag ?? (agent.presence == .available)
        if agent.onQueue, agent.presence != .available { note("\(pointer)/onQueue", "asks for presence available") }
        agent.idleSince = Instant.zero + (value["idleSince"].flatMap(RuleReading.span) ?? .zero)
        agent.busyUntil = (value["busyUntil"]?.list ?? []).compactMap { busy in
            guard let at = busy["at"].flatMap(RuleReading.span), let media = RuleReading.media(busy["mediaType"]) else {
                return nil
            }
            return Scenario.Busy(at: .zero + at, media: media)
        }
        if let reconnect = value["reconnectSeconds"].flatMap(RuleReading.span) { agent.reconnect = reconnect }
        return agent
    }

    private mutating func interaction(_ value: JSONValue, _ pointer: String) -> Scenario.Interaction {
        let id = value["id"]?.text ?? ""
        var item = Scenario.Interaction(
            id, at: .zero + (value["at"].flatMap(RuleReading.span) ?? .zero),
            queue: queueID(value["queue"], "\(pointer)/queue") ?? QueueID(""))
        item.media = RuleReading.media(value["mediaType"]) ?? .voice
        item.priority = Int32(clamping: value["priority"]?.integer ?? 0)
        item.skills = Scenario.asked(value["skills"])
        item.label = value["label"]?.text
        item.contactClass = value["contactClass"]?.text
        item.excluded = agentIDs(value["excludedAgents"], "\(pointer)/excludedAgents")
        for (index, wish) in (value["preferredAgents"]?.list ?? []).enumerated() {
            _ = agentID(wish["agent"], "\(pointer)/preferredAgents/\(index)/agent")
        }
        item.preferred = RuleReading.preferredAgents(value["preferredAgents"])
        item.lastAgent = agentID(value["lastAgent"], "\(pointer)/lastAgent")
        item.direct = agentID(value["routing"]?["direct"], "\(pointer)/routing/direct")
        item.outboundBy = agentID(value["agent"], "\(pointer)/agent")
        if (value["direction"]?.text == "outbound") != (item.outboundBy != nil) {
            note("\(pointer)/agent", "goes with direction outbound, and only there")
        }
        item.handle = value["handleSeconds"].flatMap(RuleReading.span)
        item.patience = value["patienceSeconds"].flatMap(RuleReading.span)
        item.afterContact = value["afterContactSeconds"].flatMap(RuleReading.span) ?? .zero
        item.ring = value["ringSeconds"].flatMap(RuleReading.span) ?? .zero
        item.number = value["number"]?.text
        item.scheduledAt = value["scheduledAt"].flatMap(RuleReading.span).map { .zero + $0 }
        item.dial = (value["dial"]?.list ?? []).compactMap { attempt in
            guard let parts = attempt.list, parts.count == 2, let after = RuleReading.span(parts[0]),
                let outcome = parts[1].text.flatMap(DialOutcome.init)
            else { return nil }
            return Scenario.Dial(after: after, outcome: outcome)
        }
        readCourse(of: &item, value, pointer)
        readPlan(of: &item, value, pointer)
        readOutcomes(of: &item, value, pointer)
        return item
    }

    /// Reads the fields that hold an interaction back, or interrupt it.
    private mutating func readCourse(of item: inout Scenario.Interaction, _ value: JSONValue, _ pointer: String) {
        func time(_ name: String) -> Instant? { value[name].flatMap(RuleReading.span).map { .zero + $0 } }
        item.subscriber = agentID(value["routing"]?["subscriber"], "\(pointer)/routing/subscriber")
        item.continuation = value["continues"]?.text.flatMap(Scenario.Continuation.init)
        item.ownerWait = value["ownerWaitSeconds"].flatMap(RuleReading.span)
        if item.ownerWait != nil, item.direct == nil { note("\(pointer)/ownerWaitSeconds", "needs routing.direct") }
        item.ageOffset = value["routingAgeOffset"].flatMap(RuleReading.span) ?? .zero
        item.opening = time("opensAt")
        item.closing = time("closesAt")
        item.cancellation = time("cancelledAt")
        if item.cancellation ?? item.at < item.at { note("\(pointer)/cancelledAt", "must not be before at") }
        item.parkings = (value["parked"]?.list ?? []).map { parking in
            Scenario.Parking(
                after: parking["afterSeconds"].flatMap(RuleReading.span) ?? .zero,
                length: parking["seconds"].flatMap(RuleReading.span) ?? .zero)
        }
        if !zip(item.parkings, item.parkings.dropFirst()).allSatisfy({ $0.after <= $1.after }) {
            note("\(pointer)/parked", "must be in the order of afterSeconds")
        }
    }

    private mutating func readPlan(of item: inout Scenario.Interaction, _ value: JSONValue, _ pointer: String) {
        item.sla = value["slaSeconds"].flatMap(RuleReading.span)
        if let list = value["escalations"] {
            item.escalations = JSONCodec<[Escalation]>.escalations.read(list, "\(pointer)/escalations", &problems) ?? []
            for (index, escalation) in (list.list ?? []).enumerated() {
                let place = "\(pointer)/escalations/\(index)"
                _ = queueID(escalation["queue"], "\(place)/queue")
                if item.sla == nil, escalation["afterSeconds"] == nil {
                    note(place, "needs the interaction's slaSeconds")
                }
            }
        }
        if item.hasPlan, item.media == .callback || item.outboundBy != nil {
            note(pointer, "a callback or outbound interaction cannot have slaSeconds or escalations")
        }
    }

    private mutating func drawnInteractions() -> [Scenario.Interaction] {
        let seed = UInt64(clamping: file["seed"]?.integer ?? 1)
        var drawn: [Scenario.Interaction] = []
        for (index, arrivals) in each("arrivals", { $0.arrivals($1, $2) }).enumerated() {
            guard Double(drawn.count) + arrivals.expected <= Self.drawnLimit else {
                note("/arrivals/\(index)", "at most \(Int(Self.drawnLimit)) interactions are drawn for one file")
                return []
            }
            let new = arrivals.drawn(seed: seed)
            if let twice = new.first(where: { interactionNames.contains($0.id) }) {
                note("/arrivals/\(index)/id", "gives an interaction the id \(twice.id), which another one has")
            }
            drawn += new
        }
        return drawn
    }

    private mutating func arrivals(_ value: JSONValue, _ pointer: String) -> Arrivals {
        func time(_ name: String) -> Instant { .zero + (value[name].flatMap(RuleReading.span) ?? .zero) }
        var arrivals = Arrivals(
            value["id"]?.text ?? "", to: queueID(value["queue"], "\(pointer)/queue") ?? QueueID(""),
            until: time("until"), perHour: value["perHour"]?.number ?? 0,
            handle: Self.length(value["handleSeconds"]) ?? .init(.fixed, mean: .zero))
        arrivals.from = time("from")
        arrivals.media = RuleReading.media(value["mediaType"]) ?? .voice
        arrivals.priority = Int32(clamping: value["priority"]?.integer ?? 0)
        arrivals.skills = Scenario.asked(value["skills"])
        arrivals.contactClass = value["contactClass"]?.text
        arrivals.patience = Self.length(value["patienceSeconds"])
        if let length = Self.length(value["afterContactSeconds"]) { arrivals.afterContact = length }
        return arrivals
    }

    private static func length(_ value: JSONValue?) -> Arrivals.Length? {
        guard let value else { return nil }
        if let mean = RuleReading.span(value) { return .init(.fixed, mean: mean) }
        return value["mean"].flatMap(RuleReading.span).map {
            .init(RuleReading.case(value["shape"]) ?? .fixed, mean: $0)
        }
    }

    // MARK: answers

    private mutating func answers() -> Scenario.Answers {
        var answers = Scenario.Answers()
        for (pair, value) in pairs("answerDelay") { answers.delay[pair] = value.flatMap(RuleReading.span) ?? .zero }
        func count(_ value: JSONValue?) -> Int { value?.integer.map { Int(clamping: $0) } ?? .max }
        for (pair, value) in pairs("unanswered") { answers.unanswered[pair] = count(value) }
        for (pair, value) in pairs("declined") { answers.declined[pair] = count(value) }
        for (pair, value) in pairs("connectFailed") { answers.connectFailed[pair] = count(value) }
        return answers
    }

    private mutating func pairs(_ name: String) -> [(Scenario.Answers.Pair, JSONValue?)] {
        each(name) { reading, value, pointer in
            let parts = value.list ?? []
            guard parts.count >= 2, let agent = reading.agentID(parts[0], "\(pointer)/0"),
                let interaction = reading.interactionName(parts[1], "\(pointer)/1")
            else {
                reading.note(pointer, "must be an agent, an interaction and perhaps a number")
                return nil
            }
            return (.init(agent, interaction), parts.count > 2 ? parts[2] : nil)
        }.compactMap(\.self)
    }

    mutating func interactionName(_ value: JSONValue?, _ pointer: String) -> String? {
        guard let name = value?.text else { return nil }
        if !interactionNames.contains(name) { note(pointer, "\(name) is no interaction of this file") }
        return name
    }

    /// The agent's utilization after a control, over the organization's.
    func utilization(_ value: JSONValue?) -> Utilization {
        organization.overridden(by: RuleReading.utilization(value))
    }
}
