import ArgumentParser
import Foundation
import JSONDocuments

/// `tandemctl doctor`.
struct Doctor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Look for what is wrong with the cluster, and say what to do.",
        discussion: """
            Reads the state of nodes, shards and operations and changes nothing. Findings come in the order of their \
            severity. Exit 0 when there is none, 1 when there is one. Hints about an unfinished upgrade or old time \
            zone data are not findings.
            """)

    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let reading = try await ClusterReading.take(options)
        let findings = Diagnosis.findings(reading)
        let hints = [try await FloorStatus.read(options).hint, Diagnosis.timeZoneHint(reading, at: .now)].compactMap(
            \.self)
        switch output.output {
        case .json:
            let list = JSONValue.object([
                "findings": .list(findings.map(\.json)), "hints": .list(hints.map { .text($0) }),
            ])
            Console.say(String(decoding: try list.json(pretty: true), as: UTF8.self))
        case .table:
            Self.show(findings)
            for hint in hints { Console.say(TextTable.printable("Hint: \(hint)")) }
        }
        if !findings.isEmpty { throw ExitCode(ExitStatus.failed.rawValue) }
    }

    private static func show(_ findings: [Finding]) {
        if findings.isEmpty { return Console.say(Console.coloured("Nothing is wrong.", .green)) }
        for finding in findings {
            let colour: Console.Colour =
                switch finding.severity {
                case .critical: .red
                case .warning: .yellow
                case .notice: .dim
                }
            let line = TextTable.printable("\(finding.severity.rawValue)  \(finding.subject): \(finding.text)")
            Console.say(Console.coloured(line, colour))
            Console.say(TextTable.printable("    \(finding.advice)"))
        }
    }
}
