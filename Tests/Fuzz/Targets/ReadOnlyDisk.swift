import NodeLog

/// Files that are there, and nothing else.
final class ReadOnlyDisk: Disk {
    private let files: [String: [UInt8]]

    init(_ files: [String: [UInt8]]) { self.files = files }

    func open(_ path: String, creating: Bool) throws(DiskError) -> any DiskFile {
        guard let bytes = files[path] else { throw .notFound(path) }
        return File(bytes)
    }

    func list(_ path: String) throws(DiskError) -> [String] {
        files.keys.filter { $0.hasPrefix("\(path)/") }.map { String($0.dropFirst(path.count + 1)) }
    }
    func freeBytes() throws(DiskError) -> UInt64 { 0 }
    func createDirectory(_ path: String) throws(DiskError) { throw .full(path) }
    func rename(_ path: String, to newPath: String) throws(DiskError) { throw .notFound(path) }
    func remove(_ path: String) throws(DiskError) { throw .notFound(path) }
    func syncDirectory(_ path: String) throws(DiskError) {}
    func lock(_ path: String) throws(DiskError) { throw .locked(path) }

    private final class File: DiskFile {
        private let bytes: [UInt8]

        init(_ bytes: [UInt8]) { self.bytes = bytes }

        func size() throws(DiskError) -> UInt64 { UInt64(bytes.count) }
        func read(at offset: UInt64, count: Int) throws(DiskError) -> [UInt8] {
            Array(bytes.dropFirst(Int(offset)).prefix(count))
        }
        func preallocate(_ bytes: UInt64) throws(DiskError) { throw .full("") }
        func write(_ bytes: [UInt8], at offset: UInt64) throws(DiskError) { throw .full("") }
        func sync() throws(DiskError) {}
        func close() {}
    }
}
