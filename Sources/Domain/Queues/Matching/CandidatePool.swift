internal import Primitives

/// Agents who may be given work, in the order in which a queue prefers them; ties by id in byte order.
///
/// They stand in the list of each skill that they hold, so that a search walks only the shortest list of what is asked, and ends
/// where nobody better can follow.
struct CandidatePool: Sendable, Equatable {
    /// What comes first in the lists, before the longest idle.
    enum Merit: Sendable, Equatable {
        case none
        /// The lowest share of capacity in use; it has lists for each medium.
        case load
        /// The highest level of the skill of the list.
        case level

        init(_ rules: RoutingRules) {
            switch rules.evaluation {
            case .allSkills, .disregardSkills: self = .none
            // The window is one of the longest idle.
            case .bestAvailableSkills: self = rules.candidateWindow == nil ? .level : .none
            case .leastLoaded: self = .load
            }
        }
    }

    struct Order: Sendable, Equatable {
        var merit = Merit.none
        var clock = IdleClock.any
        var spreads = true
    }

    private struct Entry: Sendable, Comparable {
        /// The lower, the better.
        let cost: Double
        /// The number of interactions that the agent has; 0 unless the queue spreads work.
        let assigned: Int
        let idleSince: Instant
        let agent: AgentID
        /// Among ``seated``; says nothing about the order.
        let seat: Int

        static func == (left: Entry, right: Entry) -> Bool {
            left.cost == right.cost && left.assigned == right.assigned && left.idleSince == right.idleSince
                && left.agent == right.agent
        }

        static func < (left: Entry, right: Entry) -> Bool {
            if left.cost != right.cost { return left.cost < right.cost }
            return left.winsTie(with: right)
        }

        func winsTie(with other: Entry) -> Bool {
            assigned != other.assigned ? assigned < other.assigned : isLongerIdle(than: other)
        }

        func isLongerIdle(than other: Entry) -> Bool {
            idleSince != other.idleSince ? idleSince < other.idleSince : agent < other.agent
        }
    }

    /// Whose places a list holds: all, or the holders of a skill.
    private struct ListKey: Sendable, Hashable {
        let media: MediaType?
        let skill: String?

        func _rawHashValue(seed: Int) -> Int { TableHash.of(skill ?? "", tag: media?.rawValue ?? .max, seed: seed) }
    }

    private(set) var order = Order()
    /// Those that have lists of their own; nil stands for all.
    private var media: Set<MediaType?> = [nil]
    private(set) var agents: [AgentID: AgentSnapshot] = [:]
    private var lists: [ListKey: TreeSet<Entry>] = [:]
    /// All who ever had room, until they are forgotten.
    @Boxed private var skillIndex = SkillIndex()

    subscript(agent: AgentID) -> AgentSnapshot? { agents[agent] }

    /// From now on agents of this medium are found by these rules.
    mutating func follow(_ rules: RoutingRules, for asked: MediaType) {
        let order = Order(merit: Merit(rules), clock: rules.idleClock, spreads: rules.spread)
        let media = order.merit == .load ? asked : nil
        guard order != self.order || !self.media.contains(media) else { return }
        self.media = order == self.order ? self.media.union([media]) : [media]
        self.order = order
        lists = [:]
        for snapshot in agents.values { enlist(snapshot) }
    }

    mutating func enter(_ snapshot: AgentSnapshot) {
        if let old = agents.updateValue(snapshot, forKey: snapshot.agent) {
            let stays =
                old.skills == snapshot.skills && media.allSatisfy { place(of: old, $0) == place(of: snapshot, $0) }
            if stays { return }
            unlist(old)
        }
        enlist(snapshot)
    }

    mutating func leave(_ agent: AgentID) {
        if let old = agents.removeValue(forKey: agent) { unlist(old) }
    }

    /// As if it had never been there.
    mutating func forget(_ agent: AgentID) {
        leave(agent)
        skillIndex.leave(agent)
    }

    private mutating func enlist(_ snapshot: AgentSnapshot) {
        let seat = skillIndex.enter(snapshot.agent, snapshot.skills)
        for media in media {
            let amongAll = place(of: snapshot, media, seat: seat)
            lists[ListKey(media: media, skill: nil), default: TreeSet()].insert(amongAll)
            for held in snapshot.skills {
                let place = place(of: snapshot, media, in: held, seat: seat)
                lists[ListKey(media: media, skill: held.skill), default: TreeSet()].insert(place)
            }
        }
    }

    private mutating func unlist(_ snapshot: AgentSnapshot) {
        for media in media {
            let amongAll = place(of: snapshot, media)
            lists[ListKey(media: media, skill: nil)]?.remove(amongAll)
            for held in snapshot.skills {
                let place = place(of: snapshot, media, in: held)
                lists[ListKey(media: media, skill: held.skill)]?.remove(place)
            }
        }
    }

    private func place(
        of snapshot: AgentSnapshot, _ media: MediaType?, in held: HeldSkill? = nil, seat: Int = 0
    ) -> Entry {
        let cost =
            switch order.merit {
            case .none: 0.0
            case .load: media.map { snapshot.share(of: $0) } ?? 0
            case .level: -Double(held?.level ?? 0)
            }
        return Entry(
            cost: cost, assigned: order.spreads ? snapshot.load.total : 0,
            idleSince: snapshot.idleSince(by: order.clock), agent: snapshot.agent, seat: seat)
    }

    /// The list to look through for a requirement; nil where nobody fulfils it.
    private func shortestList(for requirement: Requirement) -> (places: TreeSet<Entry>, others: Double)? {
        let media = order.merit == .load ? requirement.media : nil
        guard var shortest = lists[ListKey(media: media, skill: nil)] else { return nil }
        // What skills beside that of the list may still add to a candidate's merit.
        var (isAll, most, own) = (true, 0.0, 0.0)
        for request in requirement.skills {
            guard let holders = lists[ListKey(media: media, skill: request.skill)], let first = holders.first else {
                return nil
            }
            most -= first.cost
            if isAll || holders.count < shortest.count { (shortest, isAll, own) = (holders, false, -first.cost) }
        }
        return (shortest, most - own)
    }

    /// Who has the skills, with or without room; nil where everybody has. Most of a long list may lack one of them, and each look at
    /// an agent costs far more than one at its seat.
    private func skilled(for requirement: Requirement) -> SkillIndex.Seats? {
        requirement.skills.isEmpty ? nil : skillIndex.seats(with: requirement.skills)
    }

    /// Whom a method of evaluation chooses of those who fulfil a requirement and whom `isAsked` admits (routing-semantics 3).
    /// - Precondition: the pool follows these rules.
    func best(
        for requirement: Requirement, by rules: RoutingRules, where isEligible: (AgentSnapshot) -> Bool
    ) -> AgentSnapshot? {
        guard let list = shortestList(for: requirement) else { return nil }
        let skilled = skilled(for: requirement)
        var choice = Choice(requirement, rules, others: list.others)
        _ = list.places.first { place in
            if choice.isMade(before: place) { return true }
            guard skilled?.contains(place.seat) ?? true else { return false }
            guard let snapshot = agents[place.agent], requirement.isFulfilled(by: snapshot), isEligible(snapshot) else {
                return false
            }
            choice.look(at: snapshot, place)
            return false
        }
        return choice.best?.snapshot
    }

    /// The first of those among whom ``best(for:by:where:)`` chose, for its receipt: a few, after a few looks.
    func candidates(
        _ limit: Int, for requirement: Requirement, where isEligible: (AgentSnapshot) -> Bool
    ) -> [AgentSnapshot] {
        guard limit > 0, let list = shortestList(for: requirement) else { return [] }
        let skilled = skilled(for: requirement)
        var (found, looks): ([AgentSnapshot], Int) = ([], 0)
        _ = list.places.first { place in
            looks += 1
            let isSkilled = skilled?.contains(place.seat) ?? true
            if isSkilled, let snapshot = agents[place.agent], requirement.isFulfilled(by: snapshot),
                isEligible(snapshot)
            {
                found.append(snapshot)
            }
            return found.count == limit || looks == limit * 4
        }
        return found
    }

    /// How many do not hold a skill.
    /// - Precondition: the pool follows the rules of the queue for this medium.
    func lack(_ skill: String, for media: MediaType) -> Int {
        let media = order.merit == .load ? media : nil
        return agents.count - (lists[ListKey(media: media, skill: skill)]?.count ?? 0)
    }

    /// The highest score of those who are aimed at, fulfil a requirement and whom `isAsked` admits; equal: the longest idle.
    func best(
        of aims: [QueuedTicket.Aim], for requirement: Requirement, where isEligible: (AgentSnapshot) -> Bool
    ) -> AgentSnapshot? {
        var best: (score: Int, place: Entry)?
        for aim in aims {
            guard let snapshot = agents[aim.agent], requirement.isFulfilled(by: snapshot), isEligible(snapshot) else {
                continue
            }
            let place = place(of: snapshot, nil)
            if let best, aim.score < best.score || aim.score == best.score && !place.isLongerIdle(than: best.place) {
                continue
            }
            best = (aim.score, place)
        }
        return best.flatMap { agents[$0.place.agent] }
    }

    /// A choice among candidates who come in the order of a list.
    private struct Choice {
        private let skills: [SkillRequest]
        private let isByLevel: Bool
        /// How many are looked at.
        private let window: Int
        private let others: Double
        private var seen = 0
        private(set) var best: (snapshot: AgentSnapshot, merit: Double, place: Entry)?

        /// - Parameter others: the most that the skills beside that of the list add to a merit.
        init(_ requirement: Requirement, _ rules: RoutingRules, others: Double) {
            skills = requirement.skills
            isByLevel = rules.evaluation == .bestAvailableSkills && !skills.isEmpty
            window = isByLevel ? rules.candidateWindow ?? .max : 1
            self.others = others
        }

        /// Whether neither this place nor a later one can be better.
        func isMade(before place: Entry) -> Bool {
            guard let best else { return false }
            if seen >= window { return true }
            // Only lists by level bound what follows, and in that of a single skill the longest idle comes first.
            guard window == .max else { return false }
            let most = others - place.cost
            return most < best.merit || most == best.merit && skills.count == 1
        }

        mutating func look(at snapshot: AgentSnapshot, _ place: Entry) {
            seen += 1
            let merit = merit(of: snapshot)
            if let best, merit < best.merit || merit == best.merit && !place.winsTie(with: best.place) { return }
            best = (snapshot, merit, place)
        }

        /// The higher, the better. Averages over the same skills compare as their sums.
        private func merit(of snapshot: AgentSnapshot) -> Double {
            isByLevel ? Double(snapshot.skills.levels(of: skills)) : 0
        }
    }
}
