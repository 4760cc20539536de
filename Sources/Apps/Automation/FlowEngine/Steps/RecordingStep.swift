import JSONDocuments

enum RecordingStep: StepKind {
    static let info = StepInfo(
        type: "recording", title: "Recording", group: .data,
        summary: "Turns the recording or transcription of this call on or off.",
        description: """
            The choice holds for the rest of the call, also after transfers. Once the caller has refused, the call is \
            neither recorded nor transcribed, and no step, agent or policy can change that. A refusal also holds for \
            the conversation's callbacks. In a chat, the step has no other effect.
            """,
        example: #"{"recording": "refused"}"#,
        fields: [
            StepField(
                "recording", "Recording", .choice(RecordingChange.Choice.allCases.map(\.rawValue)),
                "Choose refused if the caller does not consent. After off, an agent can still start a recording. "
                    + "Default: unchanged."),
            StepField(
                "transcription", "Transcription", .choice(["on", "off"]),
                "On uses the queue's transcription provider, or else the phone number's. Off also keeps the recording "
                    + "from being transcribed. Default: unchanged."),
            StepField(
                "notice", "Play the notice", .flag,
                "Tells the caller when this turns the recording or transcription on. Turn it off if the flow has said so itself.",
                standard: true),
            .next,
            .exit(
                "refused", "Refused earlier", "The step if it would turn something on, but the caller has refused.",
                fallback: "next"),
        ], awaits: .result, kinds: [.conversation, .waiting])

    static func enter(_ step: Step, _ turn: inout Turn) -> Transition {
        let change = RecordingChange(
            recording: .init(rawValue: step.fields.string("recording")),
            transcribes: step.fields["transcription"].map { $0 == "on" }, playsNotice: step.fields["notice"] == true)
        return turn.request(.call(.recording(change)))
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        if step.fields["recording"] == nil, step.fields["transcription"] == nil {
            checker.report(.schema, step, "", "changes nothing; set recording or transcription")
        } else if step.fields["recording"] == "refused", step.fields["transcription"] == "on" {
            checker.report(.schema, step, "transcription", "cannot be on if the caller has refused")
        }
    }
}

/// A flow's change to the recording and transcription of its call. Nil leaves a setting as it is.
package struct RecordingChange: Codable, Sendable {
    package enum Choice: String, Codable, CaseIterable, Sendable {
        case on, off, refused
    }

    package let recording: Choice?
    package let transcribes: Bool?
    package let playsNotice: Bool
}
