import Foundation
import JSONDocuments
import Scenarios
import Testing

/// The files beside this one.
enum ScenarioFiles {
    struct File: Sendable, CustomTestStringConvertible {
        let name: String
        let bytes: [UInt8]
        var testDescription: String { name }
    }

    static let all: [File] = {
        let folder = URL.currentDirectory().appending(path: "Tests/Cluster/ScenarioTests/Scenarios")
        let files = (try? FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)) ?? []
        return files.filter { $0.pathExtension == "json" }.sorted { $0.path < $1.path }.compactMap { file in
            guard let data = try? Data(contentsOf: file) else { return nil }
            return File(name: file.deletingPathExtension().lastPathComponent, bytes: Array(data))
        }
    }()
}
