import Foundation
import Testing

/// The files of this project, read once.
struct Project: Sendable, CustomTestStringConvertible {
    static let shared = Project()

    /// Only these are text that people write.
    private static let extensions: Set<String> = [
        "swift", "md", "yaml", "csv", "py", "h", "modulemap", "erl", "ts", "tsx", "css", "html", "toml", "ini", "",
    ]

    let root: URL
    let files: [ProjectFile]
    /// Every file and folder, relative to the root.
    let paths: Set<String>

    private init() {
        root = URL.currentDirectory()
        var files: [ProjectFile] = []
        var paths: Set<String> = []
        let manager = FileManager.default
        var folders = [""]
        while let folder = folders.popLast() {
            let url = folder.isEmpty ? root : root.appending(path: folder)
            for name in ((try? manager.contentsOfDirectory(atPath: url.path)) ?? []).sorted() {
                let path = folder.isEmpty ? name : "\(folder)/\(name)"
                if Self.isToolOutput(path) { continue }
                paths.insert(path)
                var isFolder: ObjCBool = false
                _ = manager.fileExists(atPath: root.appending(path: path).path, isDirectory: &isFolder)
                if isFolder.boolValue {
                    folders.append(path)
                } else if Self.extensions.contains(URL(filePath: path).pathExtension),
                    let text = try? String(contentsOf: root.appending(path: path), encoding: .utf8)
                {
                    files.append(ProjectFile(path, text))
                }
            }
        }
        self.files = files.sorted { $0.path < $1.path }
        self.paths = paths
    }

    /// Whether a tool creates this file or folder: build output, installed packages and caches.
    static func isToolOutput(_ path: String) -> Bool {
        let name = path.split(separator: "/").last ?? ""
        return path == "web/dist" || name.hasPrefix(".build") || (name.hasPrefix(".") && name.hasSuffix("_cache"))
            || [".git", ".run", ".swiftpm", "Package.resolved", "__pycache__", "node_modules"].contains(name)
    }

    var testDescription: String { "the project" }
    var swift: [ProjectFile] { files.filter { $0.path.hasSuffix(".swift") } }
    var sources: [ProjectFile] { swift.filter { $0.path.hasPrefix("Sources/") } }
    var markdown: [ProjectFile] { files.filter { $0.path.hasSuffix(".md") } }

    var targetFolders: [String] { Set(paths.compactMap { ProjectFile($0, "").targetFolder }).sorted() }

    var targets: [String] { targetFolders.compactMap { $0.split(separator: "/").last.map(String.init) }.sorted() }

    /// Returns the targets in `Sources/<group>`.
    func targets(inGroup group: String) -> [String] {
        targetFolders.filter { $0.hasPrefix("Sources/\(group)/") }.compactMap { ProjectFile($0 + "/_", "").target }
    }

    func file(_ path: String) -> ProjectFile? { files.first { $0.path == path } }
}
