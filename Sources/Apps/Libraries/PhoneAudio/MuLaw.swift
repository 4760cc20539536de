/// The µ-law encoding of ITU-T G.711, with one byte for each sample.
package enum MuLaw {
    private static let silence: UInt8 = 0xFF
    private static let values: [Int16] = (0...255).map { (byte: Int) in
        let bits = ~byte
        let magnitude = (((bits & 0x0F) << 3 + 0x84) << (bits >> 4 & 7)) - 0x84
        return Int16(bits & 0x80 == 0 ? magnitude : -magnitude)
    }

    package static func samples(in bytes: [UInt8]) -> [Int16] { bytes.map { values[Int($0)] } }

    /// Returns the samples of the tracks in turn. A shorter track ends in silence.
    package static func interleaved(_ tracks: [[UInt8]]) -> [UInt8] {
        var result = [UInt8](repeating: silence, count: tracks.count * (tracks.map(\.count).max() ?? 0))
        for (number, track) in tracks.enumerated() {
            for index in track.indices { result[index * tracks.count + number] = track[index] }
        }
        return result
    }

    /// Returns the peak of each of `count` equal parts of `length` samples, from 0 to 100.
    package static func waveform(of track: [UInt8], length: Int, count: Int) -> [Int] {
        var peaks = [Int](repeating: 0, count: count)
        for index in 0..<min(length, track.count) {
            let part = index * count / length
            peaks[part] = max(peaks[part], abs(Int(values[Int(track[index])])))
        }
        return peaks.map { $0 * 100 / 32_124 }
    }
}
