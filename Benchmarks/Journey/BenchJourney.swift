import ArgumentParser
import Routing

/// The programs of `make bench-journey`: one node's disk alone, and a node that is told of many contacts.
@main
struct BenchJourney: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bench-journey-driver", abstract: "What Benchmarks/bench-journey starts.",
        subcommands: [Disk.self, Node.self, Longest.self])
}

/// Whom a client should look up.
struct Longest: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Prints the customers with the longest journeys: id and number of events, one a line.")

    @Argument(help: "How many of them.") var count: Int
    @Argument(help: "After so many contacts.") var contacts: Int
    @Argument(help: "Of so many customers.") var customers: Int

    func run() {
        for (number, events) in Journeys(customers: customers).longest(count, after: contacts) {
            print(Journeys.customer(number).key, events)
        }
    }
}
