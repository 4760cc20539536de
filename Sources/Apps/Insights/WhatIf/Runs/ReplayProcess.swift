import AppCore
import ChildProcesses
import Foundation
import JSONDocuments

/// Runs the `tandem-lab` that is installed beside this program, at a low priority and with limits.
package enum ReplayProcess {
    static let seconds = 100
    private static let memoryMiB = 2_048
    private static let outputLimit = 128 << 20

    /// Returns the result of a scenario.
    /// - Parameter advice: what a user can do about a replay that is too large.
    /// - Throws: a problem for the user if another attempt would fail too.
    package static func run(
        _ scenario: [UInt8], output: String = "--summary", advice: String = "Choose one division, or less volume."
    ) async throws -> JSONValue {
        let own = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        let program = URL(filePath: own).deletingLastPathComponent().appending(path: "tandem-lab").path
        guard FileManager.default.isExecutableFile(atPath: program) else {
            throw Problem.conflict("tandem-lab is missing. An operator must install it beside tandem-apps.")
        }
        let options = [output, "--max-seconds", "\(seconds)", "--max-memory", "\(memoryMiB)"]
        let (status, bytes) = try await ChildProcess.filter(
            scenario, through: [program, "replay", ChildProcess.inheritedPath] + options, outputLimit: outputLimit)
        switch status & 0x7F {
        case 0 where status == 0:
            // Warnings on standard error precede the result, which is one line.
            let result = bytes.split(separator: UInt8(ascii: "\n")).last ?? []
            return try JSONParser.parse(Array(result), valueLimit: outputLimit)
        case 0: throw Problem.conflict("The replay failed: \(String(decoding: bytes.prefix(500), as: UTF8.self))")
        case SIGALRM: throw Problem.conflict("A replay took more than \(seconds) seconds. \(advice)")
        default:
            throw Problem.conflict("A replay was killed, or needed more than \(memoryMiB) MiB of memory. \(advice)")
        }
    }
}
