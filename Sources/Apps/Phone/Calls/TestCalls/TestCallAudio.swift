import Foundation
import PhoneAudio

/// Listens to one end of a test call, for the other end's tone or for speech.
struct TestCallAudio {
    /// Neither is close to a key's tones, nor to a network's.
    static let callerHertz = 600.0
    static let calledHertz = 1_100.0

    /// 50 ms, in which both tones have whole periods.
    private static let window = WAV.rate / 20
    private static let neededWindows = 6
    /// The lowest level of a tone, as the root mean square of 16-bit samples.
    private static let quietest = 200.0

    private let hertz: Double?
    private var pending: [Int16] = []
    private var windows = 0
    private var speech = UtteranceDetector()
    private(set) var hasHeard = false

    /// - Parameter hertz: nil listens for speech.
    init(hertz: Double?) { self.hertz = hertz }

    static func tone(_ hertz: Double, seconds: Int) -> [Int16] {
        (0..<seconds * WAV.rate).map { Int16(6_000 * sin(2 * .pi * hertz * Double($0) / Double(WAV.rate))) }
    }

    mutating func take(_ samples: [Int16]) {
        guard !hasHeard else { return }
        guard let hertz else { return hasHeard = speech.take(samples).contains(.began) }
        pending += samples
        while pending.count >= Self.window {
            if Self.isDominated(by: hertz, pending.prefix(Self.window).map(Double.init)) { windows += 1 }
            pending.removeFirst(Self.window)
        }
        hasHeard = windows >= Self.neededWindows
    }

    /// Returns whether the frequency has more than half of the power.
    private static func isDominated(by hertz: Double, _ samples: [Double]) -> Bool {
        let step = 2 * Double.pi * hertz / Double(WAV.rate)
        var sine = 0.0
        var cosine = 0.0
        var energy = 0.0
        for (index, sample) in samples.enumerated() {
            sine += sample * sin(step * Double(index))
            cosine += sample * cos(step * Double(index))
            energy += sample * sample
        }
        let count = Double(samples.count)
        return energy / count > quietest * quietest && 2 * (sine * sine + cosine * cosine) / count > energy / 2
    }
}
