import Foundation
import PhoneAudio
import Testing

private func tone(_ seconds: Double, level: Double = 5_000) -> [Int16] {
    (0..<Int(seconds * 8_000)).map { Int16(level * sin(Double($0) / 3)) }
}

private func utterances(in audio: [Int16], chunk: Int = 160) -> [Double] {
    var detector = UtteranceDetector()
    return stride(from: 0, to: audio.count, by: chunk).flatMap { detector.take(Array(audio[$0...].prefix(chunk))) }
        .compactMap { if case .ended(let samples) = $0 { Double(samples.count) / 8_000 } else { nil } }
}

struct AudioTests {
    @Test(arguments: [160, 77, 4_000])
    func `a short gap stays within an utterance, and a pause ends it`(chunk: Int) {
        let quiet = tone(1, level: 50)
        let parts = [quiet, tone(0.5), tone(0.3, level: 50), tone(0.5), quiet, tone(0.4), quiet]
        #expect(utterances(in: Array(parts.joined()), chunk: chunk) == [2.32, 1.4])
    }

    @Test func `a click is no speech, and steady noise soon becomes the background`() {
        #expect(utterances(in: tone(0.1) + tone(2, level: 0)).isEmpty)
        #expect(utterances(in: tone(12, level: 1_000)).count == 1)
    }

    @Test func `µ-law has the values of G.711`() {
        #expect(MuLaw.samples(in: [0x00, 0x7E, 0x7F, 0x80, 0xEF, 0xFF]) == [-32_124, -8, 0, 32_124, 132, 0])
        #expect(MuLaw.interleaved([[1, 2], [3]]) == [1, 3, 2, 0xFF])
        #expect(MuLaw.waveform(of: [0xFF, 0x80], length: 4, count: 2) == [100, 0])
    }
}
