import AppCore
import ChildProcesses
import Foundation
import Planning

/// Runs the solver CBC.
enum CBCProcess {
    private static let places = ["/usr/bin/cbc", "/usr/local/bin/cbc"]
    private static let seconds = 300
    private static let outputLimit = 128 << 20

    /// Returns nil if it finds no optimum in time.
    static func solve(_ program: LinearProgram) async throws -> LinearProgram.Solution? {
        guard let path = places.first(where: FileManager.default.isExecutableFile) else {
            throw Problem.conflict("The solver cbc is missing. An operator must install the package coinor-cbc.")
        }
        // Equal optima abound, which stalls the simplex method. The barrier method heeds neither signals nor its own
        // time limit.
        let command = [
            "/usr/bin/timeout", "--kill-after=1", "\(seconds)", path, ChildProcess.inheritedPath, "-barrier",
            "-solution", "stdout",
        ]
        let (_, output) = try await ChildProcess.filter(program.file, through: command, outputLimit: outputLimit)
        return LinearProgram.Solution(output: String(decoding: output, as: UTF8.self))
    }
}
