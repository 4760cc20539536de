import AppCore
import JSONDocuments
import Primitives
import Reporting

/// One version of a day for one seed. Times are seconds from the day's midnight.
struct DayModel {
    static let recordedLimit = 100_000
    static let contactLimit = 200_000
    /// The replay starts this long before midnight, so that agents have work when the day begins.
    static let warmUp = 7_200.0
    /// Midnight in the scenario's time. Contacts that still wait arrive at their own times, up to a week earlier.
    static let lead = 7 * 86_400

    var setup: CentreSetup
    var shifts: [String: RangeSet<Double>]
    var contacts: [Contact] = []
    var random: SeededRandom
    var warnings: [String] = []
    let estimates: Estimates
    let end: Double

    init(_ setup: CentreSetup, _ work: RecordedWork, until end: Double, seed: Int) {
        let recorded = Contact.all(in: work, until: end)
        self.setup = setup
        self.end = end
        shifts = work.shifts
        estimates = Estimates(recorded, setup)
        random = SeededRandom(seed: UInt64(seed))
        for contact in recorded { contacts.append(estimates.complete(contact, &random)) }
        warnings = estimates.warnings
        let staff = setup.staff
        let missing = work.entries.count { $0.isRouted && $0.outcome == .answered && !staff.contains($0.agent ?? "") }
        if missing > 0 {
            warnings.append(
                "Agents who no longer serve these queues, or whom you cannot see, "
                    + "answered \(missing) of the contacts. The replay lacks those agents."
            )
        }
        if !setup.outsideQueues.isEmpty || !work.agentsWithOtherWork.isDisjoint(with: staff) {
            warnings.append("These queues share agents or routing rules with other queues, whose work is not replayed.")
        }
        if work.hasGaps { warnings.append("Reporting missed some events of this day, so the record is incomplete.") }
    }

    /// Returns the scenario file.
    func scenario() -> [UInt8] {
        let present = setup.staff.filter { shifts[$0]?.isEmpty == false }
        var controls: [JSONValue] = []
        for agent in present.sorted() {
            for shift in shifts[agent, default: RangeSet()].ranges {
                controls.append(["at": Self.time(shift.lowerBound), "agent": .text(agent), "onQueue": true])
                controls.append(["at": Self.time(shift.upperBound), "agent": .text(agent), "onQueue": false])
            }
        }
        var list: [UInt8] = []
        for (index, contact) in contacts.enumerated() {
            guard contact.arrival.isRouted || present.contains(contact.arrival.agent ?? "") else { continue }
            if !list.isEmpty { list += ",".utf8 }
            list += interaction(contact, index).encoded
            for move in contact.moves {
                let time = Self.time(contact.arrival.time + move.after)
                controls.append(["at": time, "interaction": .text("\(index)"), "queue": .text(move.queue)])
            }
        }
        let rest = setup.scenario(with: present).setting("controls", to: .list(controls)).setting(
            "until", to: Self.time(end))
        return CentreSetup.file(interactions: list, rest)
    }

    private func interaction(_ contact: Contact, _ index: Int) -> JSONValue {
        let entry = contact.arrival
        let common = JSONValue.fields([
            "id": .text("\(index)"), "at": Self.time(entry.time), "queue": .text(entry.queue),
            "mediaType": .text(entry.mediaType), "handleSeconds": Self.seconds(contact.handling?.talk ?? 0),
            "afterContactSeconds": Self.seconds(contact.handling?.afterContact ?? 0),
        ])
        guard entry.isRouted else {
            return common.setting("direction", to: "outbound").setting("agent", to: entry.agent.map(JSONValue.text))
        }
        // An overflow to a callback needs a valid number of its own.
        let callsBack =
            entry.mediaType == "voice" && setup.queues[entry.queue]?["overflow"]?["action"]?.text == "callback"
        return common.setting("priority", to: .integer(Int64(entry.priority)))
            .setting("skills", to: .list(entry.skills.map(Self.skillRequest)))
            .setting("patienceSeconds", to: contact.patience.map(Self.seconds))
            .setting("ringSeconds", to: Self.seconds(min(contact.handling?.ring ?? 0, CentreSetup.alertSeconds)))
            .setting("number", to: callsBack ? .text("+4930\(20_000_000 + index)") : nil)
    }

    /// Reads a skill's id, or one of the event field `skillTerms`.
    private static func skillRequest(_ term: String) -> JSONValue {
        let parts = term.split(separator: ":").map(String.init)
        guard parts.count >= 3, let low = Double(parts[1]), let high = Double(parts[2]) else {
            return ["skill": .text(term)]
        }
        return [
            "skill": .text(parts[0]), "minimumProficiency": .number(low), "maximumProficiency": .number(high),
            "supplementary": .flag(parts.count > 3),
        ]
    }

    private static func time(_ time: Double) -> JSONValue { seconds(time + Double(lead)) }

    /// Rounds to milliseconds, and cuts lengths that would outlast any replay.
    private static func seconds(_ value: Double) -> JSONValue {
        let bounded: Double = min(max(0, value), Double(2 * lead))
        return .number((bounded * 1_000).rounded() / 1_000)
    }
}
