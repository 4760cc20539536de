import Primitives
import Routing

/// What happens with customers who come again and again: contacts of ten events each, by all media, one after the other. Each is made
/// from its number alone, so that whoever reads can know what was told.
struct Journeys: Sendable {
    struct Contact: Sendable {
        let customer: Int
        let events: [JourneyEvent]
    }

    static let eventsOfContact = 10
    /// The steps of a contact that others tell: a page was viewed, an order looked up.
    static let told = [4, 5]
    private static let types = [
        "customerStartEvent", "acdStartEvent", "acdEndEvent", "userStartEvent", "page.viewed", "order.looked-up",
        "userEndEvent", "afterCallWorkEvent", "wrapUpEvent", "customerEndEvent",
    ]
    private static let media = ["voice", "chat", "email", "message"]
    private static let begin = Instant(microseconds: 1_760_000_000_000_000)
    private static let length = TimeSpan.milliseconds(300)
    /// One of so many contacts is that of a regular, and one of so many customers is a regular.
    private static let (round, customersOfRegular) = (21, 50)

    let customers: Int

    static func customer(_ number: Int) -> CustomerID { CustomerID(name("p", number)) }

    /// Whose contact it is. Customers take turns, so that each has a journey; between them come the regulars.
    private func customer(of contact: Int) -> Int {
        let (rounds, place) = contact.quotientAndRemainder(dividingBy: Self.round)
        guard place == 0 else { return (contact - rounds - 1) % customers }
        return Int(StableHash.combine(UInt64(contact), 0) % UInt64(max(1, customers / Self.customersOfRegular)))
    }

    /// Who has the most events after so many contacts: the worst case of a lookup. Most others have ten.
    func longest(_ count: Int, after contacts: Int) -> [(customer: Int, events: Int)] {
        var events = [Int](repeating: 0, count: customers)
        for number in 0..<contacts { events[customer(of: number)] += Self.eventsOfContact }
        return events.indices.sorted { events[$0] > events[$1] }.prefix(count).map { ($0, events[$0]) }
    }

    func contact(_ number: Int) -> Contact {
        var random = SeededRandom(seed: UInt64(number))
        let conversation = ConversationID(Self.name("c", number))
        let agent = Attribute("agent", "agent-\(random.pick(1...2_000))")
        let queue = Attribute("queue", "queue-\(random.pick(1...200))")
        var now = Self.begin + Self.length * Int64(number)
        let events = Self.types.enumerated().map { step, type in
            now = now + .microseconds(random.pick(1_000...60_000))
            let attributes: [Attribute] =
                switch step {
                case 0:
                    [Attribute("mediaType", Self.media[Int(random.pick(0...3))]), Attribute("direction", "inbound")]
                case 1, 2: [queue]
                case 4, 5: [Attribute("page", "/account/orders/\(random.pick(1...999_999))")]
                case 8: [agent, Attribute("code", "solved")]
                case 9: [Attribute("endReason", "completed")]
                default: [agent]
                }
            return JourneyEvent(type, at: now, of: conversation, attributes)
        }
        return Contact(customer: customer(of: number), events: events)
    }

    /// Bytes of `{"customer":"…","type":"…","time":"…","conversation":"…","attributes":{"…":"…"}}` and the end of the line.
    static func lineBytes(_ event: JourneyEvent, of customer: Int) -> Int {
        let attributes = event.attributes.reduce(0) { $0 + $1.name.utf8.count + $1.value.utf8.count + 6 }
        let conversation = event.conversation?.key.utf8.count ?? 0
        return 69 + Self.customer(customer).key.utf8.count + event.type.utf8.count + 24 + conversation + attributes
    }

    /// As ids are: 26 letters and digits that say nothing.
    private static func name(_ prefix: String, _ number: Int) -> String {
        let letters = Array("0123456789abcdefghjkmnpqrstvwxyz".utf8)
        var text = Array("\(prefix)-".utf8)
        for part in 0..<2 as Range<UInt64> {
            var bits = StableHash.combine(UInt64(number), part)
            for _ in 0..<13 {
                text.append(letters[Int(bits & 31)])
                bits >>= 5
            }
        }
        return String(decoding: text, as: UTF8.self)
    }
}
