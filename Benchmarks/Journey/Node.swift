import ArgumentParser
import Cluster
import ContactCentre
import DrivenNode
import Foundation
import NodeLog
import Primitives
import Routing

/// A whole node that is told of contacts and looked up in from inside.
struct Node: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "A node; it takes commands on standard input.")

    @Option(help: "The node's configuration file (YAML).") var config: String

    func run() async throws { try await DrivenNode.run(config) { Commands(JourneyLoad(system: $0).carryOut) } }
}

/// Tells customers of their contacts, as conversations do, and reads their newest events.
struct JourneyLoad: Sendable {
    private static let page = 50
    private static let tries = 100

    let system: TandemSystem

    /// `tell|seal FIRST COUNT CUSTOMERS AT_ONCE`: whole contacts, or one more event of each from outside.
    /// `look|cold COUNT CONTACTS CUSTOMERS`: the newest 50 events of those who have the most.
    func carryOut(_ name: String, _ numbers: [Double]) async throws -> Commands.Answer? {
        let numbers = numbers.map { Int($0) }
        switch (name, numbers.count) {
        case ("tell", 4), ("seal", 4):
            return try await load(
                numbers[0]..<numbers[0] + numbers[1], numbers[2], atOnce: numbers[3], isSealed: name == "seal")
        case ("look", 3): return try await look(numbers[0], among: numbers[1], numbers[2], isCold: false)
        case ("cold", 3):
            return try await look(min(numbers[0], PageCache.coldLookups), among: numbers[1], numbers[2], isCold: true)
        default: return nil
        }
    }

    private func load(
        _ contacts: Range<Int>, _ customers: Int, atOnce width: Int, isSealed: Bool
    ) async throws -> Commands.Answer {
        let journeys = Journeys(customers: customers)
        let began = ContinuousClock.now
        let bytes = try await withThrowingTaskGroup(of: Int.self) { group in
            for lane in 0..<width {
                group.addTask {
                    var bytes = 0
                    for number in stride(from: contacts.lowerBound + lane, to: contacts.upperBound, by: width) {
                        let contact = journeys.contact(number)
                        let events = try await persisting {
                            isSealed ? try await seal(contact) : try await tell(contact)
                        }
                        for event in events { bytes += Journeys.lineBytes(event, of: contact.customer) }
                    }
                    return bytes
                }
            }
            return try await group.reduce(0, +)
        }
        return [
            ("seconds", (ContinuousClock.now - began) / .seconds(1)), ("jsonBytes", Double(bytes)),
        ]
    }

    /// Whose shard has no leader at the moment, or is busy, is told again.
    private func persisting(_ tell: () async throws -> [JourneyEvent]) async throws -> [JourneyEvent] {
        for _ in 1..<Self.tries {
            do { return try await tell() } catch is CallError { try await Task.sleep(for: .milliseconds(50)) }
        }
        return try await tell()
    }

    private func tell(_ contact: Journeys.Contact) async throws -> [JourneyEvent] {
        let step = contact.events[0].conversation.map { ContactStep.ended($0, isAbandoned: false, agent: nil) }
        try await system.customer(Journeys.customer(contact.customer)).recordContact(contact.events, step: step)
        return contact.events
    }

    /// As the API does with an event that has attributes.
    private func seal(_ contact: Journeys.Contact) async throws -> [JourneyEvent] {
        let (customer, event) = (Journeys.customer(contact.customer), contact.events[Journeys.told[0]])
        guard let sealed = try await KeyStore(system).seal(event, for: customer), sealed.isSealed else {
            throw BenchError("\(customer) has got no key")
        }
        _ = try await system.customer(customer).add(sealed)
        return [event]
    }

    private func look(_ count: Int, among contacts: Int, _ customers: Int, isCold: Bool) async throws -> Commands.Answer
    {
        let journeys = Journeys(customers: customers)
        var times: [Double] = []
        for (number, told) in journeys.longest(count, after: contacts) {
            let customer = Journeys.customer(number)
            if isCold { PageCache.forget() }
            let began = ContinuousClock.now
            let page = try await system.node.archived(Self.page, of: customer.entity)
            let events = try page.map { try JourneyEvent(archived: $0.content) }
            times.append((ContinuousClock.now - began) / .milliseconds(1))
            guard events.count >= min(Self.page, told) else {
                throw BenchError("\(customer) has only \(events.count) events")
            }
        }
        times.sort()
        return [("p50", times[times.count / 2]), ("p99", times[times.count * 99 / 100])]
    }
}
