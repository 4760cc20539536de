enum CallbackStep: StepKind {
    static let info = StepInfo(
        type: "callback", title: "Callback", group: .routing, summary: "Books a call to the customer.",
        description: "The flow then continues, usually with a confirmation and an end.",
        example: #"{"number": "{{customer.phone}}", "queue": "support", "failure": "agent"}"#,
        fields: [
            .template("number", "Phone number", "The number to call.").required,
            .template("queue", "Queue", "The queue whose agents call.", references: .queues).required,
            .template("scheduledAt", "Time", "A time such as 2026-01-31T12:00:00Z. Default: as soon as possible."),
            .next,
            .exit("failure", "Failure", "The step if the queue refuses the number or the time.").required,
        ], awaits: .result)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        turn.request(
            try .callback(
                number: turn.requiredText("number", of: step), queue: turn.queue(of: step),
                scheduledAt: turn.text("scheduledAt", of: step)))
    }
}
