import Reporting

/// One customer's wait and handling. Overflows and moves continue a contact; a transfer starts another.
struct Contact {
    struct Handling {
        var ring: Double
        var talk: Double
        var afterContact: Double
    }

    /// The first queue entry.
    var arrival: RecordedWork.Entry
    /// Moves by a supervisor. Overflows are left to the replay.
    var moves: [(after: Double, queue: String)] = []
    var waited = 0.0
    /// The time for which unfinished handling has lasted.
    var handledFor = 0.0
    var patience: Double?
    var handling: Handling?

    static func all(in work: RecordedWork, until end: Double) -> [Contact] {
        var contacts: [Contact] = []
        var previous: RecordedWork.Outcome?
        for entry in work.entries {
            var contact = Contact(arrival: entry)
            if entry.followsPrevious, previous == .flowOut || previous == .removed {
                contact = contacts.removeLast()
                if previous == .removed { contact.moves.append((entry.time - contact.arrival.time, entry.queue)) }
            }
            contact.waited = max(0, (entry.waitEnd ?? end) - contact.arrival.time)
            if entry.outcome == .abandoned { contact.patience = contact.waited }
            if entry.outcome == .answered {
                contact.handledFor = max(0, end - (entry.waitEnd ?? entry.time))
                contact.handling = entry.talk.map {
                    Handling(ring: entry.ring, talk: $0, afterContact: entry.afterContact)
                }
            }
            contacts.append(contact)
            previous = entry.isRouted ? entry.outcome : nil
        }
        return contacts.sorted { $0.arrival.time < $1.arrival.time }
    }
}
