package import NodeLog
package import Primitives

/// Stores the number of a node's last start, so that each start has a higher one regardless of the clock. Peers treat
/// messages with a lower number as stale (SWIM's incarnation).
package enum LifeFile {
    private static let path = "life"
    private static let part = "life.part"

    /// Returns the number of this start: the time in microseconds, but always above the previous number.
    /// - Throws: ``DiskError``. On a full disk the number is not stored, and the next start relies on the time alone.
    package static func next(_ disk: any Disk, now: Instant) throws(DiskError) -> UInt64 {
        let life = max(UInt64(clamping: now.microseconds), try last(disk) + 1)
        do {
            let file = try disk.open(part, creating: true)
            defer { file.close() }
            var writer = ByteWriter()
            writer.write(life)
            writer.write(~life)
            try file.write(writer.bytes, at: 0)
            try file.sync()
            try disk.rename(part, to: path)
            try disk.syncDirectory("")
        } catch {
            guard case .full = error else { throw error }
        }
        return life
    }

    /// Returns 0 if no number is stored, or it cannot be read.
    private static func last(_ disk: any Disk) throws(DiskError) -> UInt64 {
        let bytes: [UInt8]
        do {
            let file = try disk.open(path, creating: false)
            defer { file.close() }
            bytes = try file.read(at: 0, count: 16)
        } catch {
            guard case .notFound = error else { throw error }
            return 0
        }
        var reader = ByteReader(bytes)
        guard let life = try? reader.read(UInt64.self), let inverse = try? reader.read(UInt64.self), life == ~inverse,
            life < 1 << 61
        else { return 0 }
        return life
    }
}
