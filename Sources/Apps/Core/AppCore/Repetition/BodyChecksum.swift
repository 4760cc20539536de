import CZlib

/// The size and CRC-32 of a request's body, which tell a repetition from a client's accidental reuse of a key.
struct BodyChecksum: Codable, Equatable, Sendable {
    private(set) var size = 0
    private var value: UInt = 0

    mutating func add(_ bytes: [UInt8]) {
        guard !bytes.isEmpty else { return }
        size += bytes.count
        value = crc32_z(value, bytes, bytes.count)
    }
}
