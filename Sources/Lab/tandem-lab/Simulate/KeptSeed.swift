import ArgumentParser
import Foundation

/// A seed that once failed. Its line has the seed, the flags `disk-faults` and `use-cases` if the run needs them, and a
/// comment after `#`.
struct KeptSeed {
    let seed: UInt64
    var hasDiskFaults = false
    var hasUseCases = false

    static func read(_ path: String) throws -> [KeptSeed] {
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw ValidationError("\(path) cannot be read")
        }
        return try text.split(separator: "\n").compactMap { line in
            let words = line.prefix { $0 != "#" }.split(separator: " ")
            guard let first = words.first else { return nil }
            guard let seed = UInt64(first), words.dropFirst().allSatisfy({ $0 == "disk-faults" || $0 == "use-cases" })
            else {
                throw ValidationError("\(path): '\(line)' is no seed")
            }
            return KeptSeed(
                seed: seed, hasDiskFaults: words.contains("disk-faults"), hasUseCases: words.contains("use-cases"))
        }
    }
}
