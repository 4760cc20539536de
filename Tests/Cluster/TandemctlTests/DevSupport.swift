import Foundation
import OperatorCommands

let clusterConfig = URL.currentDirectory().appending(path: "cluster-config")

/// Returns the message with which `body` fails, or "" if it succeeds.
func failure(_ body: () throws -> some Any) -> String {
    do {
        _ = try body()
        return ""
    } catch {
        return (error as? CommandFailure)?.text ?? "\(error)"
    }
}

/// A temporary folder that is removed with the test.
final class ScratchFolder: Sendable {
    let path = FileManager.default.temporaryDirectory.appending(path: "dev-\(UUID().uuidString)").path

    deinit { try? FileManager.default.removeItem(atPath: path) }

    subscript(name: String) -> String { "\(path)/\(name)" }

    func create(_ name: String, _ text: String = "", permissions: Int = 0o644) throws {
        let url = URL(filePath: self[name])
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
        try FileManager.default.setAttributes([.posixPermissions: permissions], ofItemAtPath: url.path)
    }

    func read(_ name: String) throws -> String { try String(contentsOfFile: self[name], encoding: .utf8) }
}
