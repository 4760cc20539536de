import ArgumentParser
import Foundation

/// `tandemctl watch`.
struct Watch: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Watch the nodes, what is being moved, and how the queues stand.",
        discussion: """
            Draws the view anew every second until it is interrupted (Ctrl-C). When standard output is no terminal, or \
            with --once, it prints one view and ends.
            """)

    private static let pause = Duration.seconds(1)

    @Flag(help: "Print one view and end.") var once = false
    @OptionGroup var options: ServerOptions

    func run() async throws {
        guard !once, isatty(STDOUT_FILENO) == 1 else {
            for line in try await view() { Console.say(line) }
            return
        }
        Console.clear()
        while true {
            do { Console.redraw(try await view()) } catch let failure as CommandFailure {
                // Nodes may be down only briefly, so keep watching.
                Console.redraw(failure.text.split(separator: "\n").map { TextTable.printable(String($0)) })
            }
            try await Task.sleep(for: Self.pause)
        }
    }

    private func view() async throws -> [String] {
        let request = ClusterRequest(options: options, failure: "The state of the cluster could not be read")
        let cluster = try await request.send("GET", "")
        let operations = try await ClusterReading.operations(request)
        // The nodes are still worth showing if some shard has no majority.
        let queues = ClusterRequest(options: options, failure: "The figures could not be read", root: "statistics")
        let figures = try? await queues.send("GET", "")
        return WatchView.lines(cluster: cluster, operations: operations, figures: figures)
    }
}
