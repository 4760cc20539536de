import JSONDocuments
import Primitives

/// Draws the patience and handle times that the record lacks, from similar contacts of the same day.
struct Estimates {
    /// A group with fewer observations gives way to a wider one.
    private static let enough = 10
    private static let fallbackSeconds = 300.0

    private let curves: [String: PatienceCurve]
    private let handlings: [String: [Contact.Handling]]
    private let queues: [String: JSONValue]

    init(_ contacts: [Contact], _ setup: CentreSetup) {
        var waits: [String: [(seconds: Double, isAbandoned: Bool)]] = [:]
        var handlings: [String: [Contact.Handling]] = [:]
        for contact in contacts where contact.arrival.isCounted {
            for group in Self.groups(of: contact) {
                waits[group, default: []].append((contact.waited, contact.patience != nil))
                if let handling = contact.handling { handlings[group, default: []].append(handling) }
            }
        }
        curves = waits.mapValues(PatienceCurve.init)
        self.handlings = handlings
        queues = setup.queues
    }

    /// From narrow to wide. The last is the medium.
    private static func groups(of contact: Contact) -> [String] {
        let entry = contact.arrival
        let queue = "\(entry.mediaType) \(entry.queue)"
        return ["\(queue) \(entry.skills.sorted().joined(separator: " "))", queue, entry.mediaType]
    }

    var warnings: [String] {
        var warnings: [String] = []
        for medium in curves.keys.sorted() where !medium.contains(" ") {
            if ["voice", "chat"].contains(medium), let count = curves[medium]?.abandons, count < Self.enough {
                warnings.append(
                    count == 0
                        ? "No \(medium) customer gave up on this day, so in the replay they wait without limit."
                        : "Only \(count) of the \(medium) customers gave up on this day, "
                            + "so their patience is a rough estimate."
                )
            }
            if handlings[medium] == nil {
                warnings.append(
                    "No \(medium) contact was handled on this day. The replay uses the queue's assumed handle time, "
                        + "or 5 minutes."
                )
            }
        }
        return warnings
    }

    /// Returns the contact with its missing times drawn.
    func complete(_ recorded: Contact, _ random: inout SeededRandom) -> Contact {
        var contact = recorded
        let groups = Self.groups(of: contact)
        let medium = contact.arrival.mediaType
        // No customer waits for a follow-up.
        if contact.patience == nil, contact.arrival.isRouted, contact.arrival.continues != "followUp" {
            let group = groups.first { curves[$0]?.abandons ?? 0 >= Self.enough } ?? medium
            contact.patience = curves[group]?.patience(beyond: contact.waited, chance: random.fraction())
        }
        guard contact.handling == nil else { return contact }
        var donors = handlings[groups.first { handlings[$0]?.count ?? 0 >= Self.enough } ?? medium] ?? []
        if contact.handledFor > 0 { donors.removeAll { $0.talk + $0.afterContact <= recorded.handledFor } }
        let assumed = queues[contact.arrival.queue]?["assumedHandleSeconds"]?[medium]?.number ?? Self.fallbackSeconds
        var handling =
            donors.randomElement(using: &random) ?? .init(ring: 0, talk: contact.handledFor + assumed, afterContact: 0)
        // An offer that rang until the customer gave up shows a lower bound for the time to answer.
        let rung = contact.arrival.ring
        handling.ring = contact.handledFor > 0 ? rung : handling.ring > rung ? handling.ring : rung + handling.ring
        contact.handling = handling
        return contact
    }
}

extension SeededRandom {
    /// Returns a uniform number between 0 and 1, both excluded.
    mutating func fraction() -> Double { (Double(next() >> 12) + 0.5) * 0x1p-52 }
}
