/// Small values that a node stores next to its log, each in its own file that is replaced atomically.
extension SnapshotStore {
    private static let magic: UInt32 = 0x544E_4454  // "TDNT"

    /// Stores `content` durably under a name, replacing the previous value.
    public func keep(_ content: [UInt8], as name: String) throws(DiskError) {
        var bytes: [UInt8] = []
        bytes.append(little: Self.magic)
        bytes.append(little: UInt32(content.count))
        bytes += content
        bytes.append(little: CRC32C.checksum(bytes))
        let part = name + ".part"
        let file = try disk.open(part, creating: true)
        do {
            defer { file.close() }
            try file.write(bytes, at: 0)
            try file.sync()
        }
        try disk.rename(part, to: name)
        try disk.syncDirectory("")
    }

    /// Returns the content stored under a name, or nil if there is none.
    /// - Throws: ``SnapshotError/damaged(_:)`` if it is corrupt.
    public func kept(_ name: String) throws(SnapshotError) -> [UInt8]? {
        let bytes: [UInt8]
        do throws(DiskError) {
            let file = try disk.open(name, creating: false)
            defer { file.close() }
            bytes = try DiskReading.all(of: file, size: Int(file.size()))
        } catch .notFound {
            return nil
        } catch {
            throw .disk(error)
        }
        guard bytes.count >= 12, bytes.little32(at: 0) == Self.magic else { throw .damaged(name) }
        let end = 8 + Int(bytes.little32(at: 4))
        // Ignore trailing bytes left by an earlier, longer value.
        guard end + 4 <= bytes.count, bytes.little32(at: end) == CRC32C.checksum(bytes, in: 0..<end) else {
            throw .damaged(name)
        }
        return Array(bytes[8..<end])
    }
}
