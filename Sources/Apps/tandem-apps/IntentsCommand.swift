import AppCore
import ArgumentParser
import Bots
import Foundation
import LanguageModels
import TextAnalysis
import TextFiles

struct IntentsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "intents", abstract: "Work with the recognition of intents.", subcommands: [Evaluate.self])

    struct Evaluate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Train on one file, and print the accuracy and the most confused intents on another, as JSON.")
        private static let limits = CSVTable.Limits(bytes: 32 << 20, rows: 100_000)
        private static let intentLimit = 1_000

        @Option(help: ArgumentHelp("Examples, with the columns text and category.", valueName: "csv"))
        var train: String

        @Option(help: ArgumentHelp("Other sentences, with the same columns.", valueName: "csv"))
        var test: String

        @Option(
            help: ArgumentHelp(
                "The base of an OpenAI-compatible interface, as http://127.0.0.1:8095/v1.", valueName: "url"))
        var embeddings: String?

        @Option(help: "The name of the embedding model.")
        var model = "all-MiniLM-L6-v2"

        func run() async throws {
            var examples = try Self.read(train)
            var tests = try Self.read(test)
            guard Set(examples.map(\.label)).count <= Self.intentLimit else {
                throw CommandFailure("\(train) has more than \(Self.intentLimit) categories.")
            }
            if let embeddings {
                // The person who runs the command chooses the address.
                let policy = AddressPolicy(allowing: ["0.0.0.0/0", "::/0"])
                if let problem = policy.problem(ofURL: embeddings) { throw CommandFailure("--embeddings \(problem).") }
                let client = ModelClient(
                    ModelProvider(url: embeddings, embeddingModel: model), outbound: OutboundClient(policy: policy),
                    seconds: 3_600)
                let vectors = try await client.embed((examples + tests).map(\.text))
                for index in examples.indices { examples[index].embedding = vectors[index] }
                for index in tests.indices { tests[index].embedding = vectors[examples.count + index] }
            }
            let began = ContinuousClock.now
            let classifier = TextClassifier(examples)
            let seconds = ((.now - began) / .milliseconds(1)).rounded() / 1_000
            let evaluation = IntentEvaluation(
                tests.map { ($0, classifier.guesses(for: $0.text, embedding: $0.embedding)[0]) })
            print(try evaluation.json().setting("trainingSeconds", to: .number(seconds)).encodedText)
        }

        private static func read(_ path: String) throws -> [TextClassifier.Example] {
            guard let handle = FileHandle(forReadingAtPath: path) else {
                throw CommandFailure("\(path): \(String(cString: strerror(errno)))")
            }
            let data = (try? handle.read(upToCount: limits.bytes + 1)) ?? Data()
            do throws(TextFileError) {
                let rows = try CSVTable(bytes: Array(data), required: ["text", "category"], limits: limits).rows
                if let row = rows.first(where: { $0["text"].isEmpty || $0["category"].isEmpty }) {
                    throw TextFileError(line: row.line, "the text or the category is empty")
                }
                guard !rows.isEmpty else { throw TextFileError("the file has no sentences") }
                return rows.map { TextClassifier.Example($0["text"], label: $0["category"]) }
            } catch {
                throw CommandFailure("\(path): \(error)")
            }
        }
    }
}
