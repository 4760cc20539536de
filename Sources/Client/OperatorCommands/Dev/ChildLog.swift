import Foundation

/// The part of a log file that one run of a child process writes.
package struct ChildLog: Sendable {
    /// A larger file is renamed to `NAME.1` before the next run.
    package static let rotationBytes: UInt64 = 10 * 1024 * 1024
    private static let readBytes: UInt64 = 64 * 1024

    package let file: String
    private let start: UInt64

    /// Call this before the process starts.
    package init(file: String) {
        self.file = file
        let size = (try? FileHandle(forReadingAtPath: file)?.seekToEnd()) ?? 0
        start = size > Self.rotationBytes && rename(file, file + ".1") == 0 ? 0 : size
    }

    /// Returns the lines in the last 64 KiB of this run's output, without control characters.
    package func lines() -> [String] {
        guard let handle = FileHandle(forReadingAtPath: file), let end = try? handle.seekToEnd() else { return [] }
        try? handle.seek(toOffset: max(start, end - min(end, Self.readBytes)))
        let bytes = (try? handle.read(upToCount: Int(Self.readBytes))) ?? Data()
        return bytes.split(separator: UInt8(ascii: "\n")).map {
            TextTable.printable(String(decoding: $0, as: UTF8.self))
        }
    }

    /// Returns the last lines under a heading, for an error message.
    package func excerpt() -> String {
        let last = lines().suffix(20)
        if last.isEmpty { return "It wrote nothing to \(file)." }
        return "The end of \(file):\n" + last.map { "  " + $0 }.joined(separator: "\n")
    }
}
