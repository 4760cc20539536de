import Dispatch
package import Foundation
import ServiceLifecycle

/// Takes commands on standard input, a word and numbers each, and answers each with a line of JSON; the end of the input ends the
/// process.
package struct Commands: Service {
    /// Names and values.
    package typealias Answer = [(String, Double)]

    private let carryOut: @Sendable (String, [Double]) async throws -> Answer?

    /// - Parameter carryOut: answers with nil where there is no such command.
    package init(_ carryOut: @escaping @Sendable (String, [Double]) async throws -> Answer?) {
        self.carryOut = carryOut
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            for await line in Self.lines() {
                let words = line.split(separator: " ")
                do {
                    let numbers = words.dropFirst().compactMap { Double($0) }
                    guard let answer = try await carryOut(words.first.map(String.init) ?? "", numbers) else {
                        throw BenchError("unknown command: \(line)")
                    }
                    let fields = try answer.map { name, value in
                        "\(String(decoding: try JSONEncoder().encode(name), as: UTF8.self)):\(value)"
                    }
                    Self.write("{\(fields.joined(separator: ","))}\n", to: .standardOutput)
                } catch {
                    Self.write("\(error)\n", to: .standardError)
                    return
                }
            }
        }
    }

    package static func write(_ text: String, to file: FileHandle) { file.write(Data(text.utf8)) }

    /// Read on a thread of their own, so that no other thread waits for them.
    private static func lines() -> AsyncStream<String> {
        AsyncStream { continuation in
            DispatchQueue(label: "input").async {
                while let line = readLine() { continuation.yield(line) }
                continuation.finish()
            }
        }
    }
}

/// Why a bench cannot go on.
package struct BenchError: Error, CustomStringConvertible {
    package let description: String
    package init(_ description: String) { self.description = description }
}
