import TandemSDK

extension Transcript {
    /// Hides, in the lines that were transcribed from a recording, what was redacted in the call's live transcript.
    ///
    /// A live line is stored after its utterance, so that is the speaker's last one that began before it.
    mutating func hideRecorded(redactedIn live: [Message]) {
        for message in live where message.redacted == true {
            let earlier = lines.indices.filter {
                lines[$0].recording != nil && lines[$0].speaker.rawValue == message.from
                    && lines[$0].time <= message.time
            }
            // The next utterance can begin while the model still works on this one.
            let previous = live.last { $0.from == message.from && $0.number < message.number }?.time ?? .distantPast
            for index in earlier where lines[index].time > previous || index == earlier.last {
                let line = lines[index]
                lines[index] = TranscriptLine(
                    line.speaker, agent: line.agent, time: line.time, text: Redaction.placeholder)
                lines[index].recording = line.recording
            }
        }
    }
}
