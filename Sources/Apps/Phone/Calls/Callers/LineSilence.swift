import Asterisk

/// The silence that a ``CallerLine`` plays behind a question.
struct LineSilence {
    /// The ids of silences repeat, so that they are known after a restart.
    private static let idCount = 8

    var isWanted = false
    var playback: String?
    private var count = 0

    /// Stops a silence from before a restart.
    static func stopAll(of call: String, _ ari: ARIClient) async throws {
        for number in 0..<idCount { try await ari.stopPlayback("\(call).silence.\(number)") }
    }

    /// Returns the id of the next playback.
    mutating func start(on call: String) -> String {
        count += 1
        let id = "\(call).silence.\(count % Self.idCount)"
        playback = id
        return id
    }
}
