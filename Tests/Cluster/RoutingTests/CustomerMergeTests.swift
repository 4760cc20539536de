import Primitives
import Routing
import Testing

/// Customers who turn out to be one, and to be several after all: many of them, whose words to each other are on the way.
@Suite struct CustomerMergeTests {
    private struct Town {
        private(set) var customers: [String: Bench<CustomerState>] = [:]
        /// In order between each two, as streams deliver them.
        private(set) var words: [(from: String, to: To<CustomerCommand>)] = []
        var own: [String: [JourneyEvent]] = [:]
        /// What each has put aside.
        private(set) var archives: [String: [Archived]] = [:]

        init(_ names: [String]) {
            for name in names { give(name, .create(CustomerProfile(name: name), [])) }
        }

        @discardableResult
        mutating func give(_ name: String, _ command: CustomerCommand) -> CustomerReply {
            guard var bench = customers.removeValue(forKey: name) ?? Bench<CustomerState>(name) as Bench? else {
                return .unknown
            }
            let said = bench.give(command)
            customers[name] = bench
            archives[name, default: []] += said.archived
            words += said.toCustomers.map { (name, $0) }
            return said.reply
        }

        mutating func deliver(_ random: inout SeededRandom) {
            guard let pick = words.indices.randomElement(using: &random) else { return }
            let first = words.firstIndex { $0.from == words[pick].from && $0.to.key == words[pick].to.key } ?? pick
            let word = words.remove(at: first).to
            give(word.key, word.command)
        }

        func view(_ name: String) -> CustomerView? {
            guard var bench = customers[name], case .view(let view) = bench.give(.view).reply else { return nil }
            return view
        }
    }

    @Test(arguments: 1...300)
    func `whoever is merged keeps all that is its own, and of two merged into each other neither is`(
        seed: UInt64
    )
        throws
    {
        var random = SeededRandom(seed: seed)
        let names = ["a", "b", "c", "d"]
        var town = Town(names)
        for number in 0..<60 {
            let (one, other) = (names.randomElement(using: &random) ?? "a", names.randomElement(using: &random) ?? "b")
            switch Int.random(in: 0..<6, using: &random) {
            case 0: town.give(one, .merge(CustomerID(other)))
            case 1: town.give(one, .unmerge(CustomerID(other)))
            case 2:
                let event = JourneyEvent("visit", at: Samples.time + .seconds(Int64(number)))
                town.give(one, .tell([event], nil))
                town.own[one, default: []].append(event)
            default: town.deliver(&random)
            }
        }
        while !town.words.isEmpty { town.deliver(&random) }
        for name in names {
            let view = try #require(town.view(name))
            #expect(view.history.events == (town.own[name] ?? []).suffix(RecentHistory.eventCount))
            #expect(town.archives[name] == (town.own[name] ?? []).map { $0.archived() })
            #expect(view.profile.name == name)
            let whole = view.joined(with: try view.merged.map { try #require(town.view($0.key)) })
            let all = ([name] + view.merged.map(\.key)).flatMap { town.own[$0] ?? [] }.sorted { $0.time < $1.time }
            #expect(whole.history.events == all.suffix(RecentHistory.eventCount))
            // Both say the same, and nobody stands for others who is stood for.
            if let primary = view.primary {
                #expect(town.view(primary.key)?.merged.contains(view.id) == true && view.merged.isEmpty)
            }
            for other in view.merged { #expect(town.view(other.key)?.primary == view.id, "\(name) has \(other)") }
        }
        // All are taken apart again.
        for name in names { for other in town.view(name)?.merged ?? [] { town.give(name, .unmerge(other)) } }
        while !town.words.isEmpty { town.deliver(&random) }
        for name in names {
            let view = try #require(town.view(name))
            #expect(view.primary == nil && view.merged.isEmpty)
            #expect(view.history.events == (town.own[name] ?? []).suffix(RecentHistory.eventCount))
        }
    }

    @Test func `merged customers are told as one`() throws {
        var town = Town(["a", "b"])
        var random = SeededRandom(seed: 1)
        let visits = (1...3).map { JourneyEvent("visit", at: Samples.time + .seconds($0)) }
        town.give("a", .tell([visits[0], visits[2]], nil))
        town.give("b", .tell([visits[1]], .began(ConversationID("c-1"), treatment: nil)))
        guard case .view(let merged) = town.give("a", .merge(CustomerID("b"))) else { return #expect(Bool(false)) }
        #expect(merged.merged == [CustomerID("b")])
        while !town.words.isEmpty { town.deliver(&random) }
        let whole = try #require(town.view("a")).joined(with: [try #require(town.view("b"))])
        #expect(whole.history.events == visits && whole.history.open.count == 1 && whole.profile.name == "a")
        #expect(town.give("b", .merge(CustomerID("a"))) == .isMerged(CustomerID("a")))
        #expect(town.give("a", .merge(CustomerID("a"))) == .isMerged(CustomerID("a")))
    }
}
