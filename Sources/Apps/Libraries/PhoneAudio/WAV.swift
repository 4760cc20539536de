/// Writes WAV files of 16-bit samples.
package enum WAV {
    /// The samples in a second of telephone audio.
    package static let rate = 8_000

    /// - Parameter samples: those of the channels in turn.
    package static func file(of samples: [Int16], channels: Int = 1) -> [UInt8] {
        func number(_ value: Int, bytes: Int) -> [UInt8] {
            (0..<bytes).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
        }
        let size = 2 * samples.count
        let format = [(16, 4), (1, 2), (channels, 2), (rate, 4), (2 * channels * rate, 4), (2 * channels, 2), (16, 2)]
        let parts: [[UInt8]] = [
            Array("RIFF".utf8), number(36 + size, bytes: 4), Array("WAVEfmt ".utf8), format.flatMap(number),
            Array("data".utf8), number(size, bytes: 4), bytes(of: samples),
        ]
        return parts.reduce(into: []) { $0 += $1 }
    }

    /// Returns samples without a header, in the machine's byte order, which is little-endian wherever Tandem runs.
    package static func bytes(of samples: [Int16]) -> [UInt8] { samples.withUnsafeBytes(Array.init) }

    package static func samples(in bytes: [UInt8]) -> [Int16] {
        bytes.withUnsafeBytes { raw in
            (0..<bytes.count / 2).map { raw.loadUnaligned(fromByteOffset: 2 * $0, as: Int16.self) }
        }
    }
}
