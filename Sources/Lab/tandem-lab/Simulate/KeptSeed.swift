import ArgumentParser
import Foundation

/// A seed that once showed a fault: a line of a file, with `disk-faults` behind it where the run needs them, and a remark
/// behind `#`.
struct KeptSeed {
    let seed: UInt64
    var hasDiskFaults = false

    static func read(_ path: String) throws -> [KeptSeed] {
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw ValidationError("\(path) cannot be read")
        }
        return try text.split(separator: "\n").compactMap { line in
            let words = line.prefix { $0 != "#" }.split(separator: " ")
            guard let first = words.first else { return nil }
            guard let seed = UInt64(first), words.dropFirst().allSatisfy({ $0 == "disk-faults" }) else {
                throw ValidationError("\(path): '\(line)' is no seed")
            }
            return KeptSeed(seed: seed, hasDiskFaults: words.count > 1)
        }
    }
}
