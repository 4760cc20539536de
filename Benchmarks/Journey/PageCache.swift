import Foundation

/// What the system remembers of files.
enum PageCache {
    /// Lookups that are made cold: to forget takes far longer than they do.
    static let coldLookups = 300

    /// - Returns: false where this is not allowed; it needs root.
    @discardableResult static func forget() -> Bool {
        sync()
        guard let file = FileHandle(forWritingAtPath: "/proc/sys/vm/drop_caches") else { return false }
        return (try? file.write(contentsOf: Data("3\n".utf8))) != nil
    }
}
