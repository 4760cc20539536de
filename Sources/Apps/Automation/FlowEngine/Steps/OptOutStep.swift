enum OptOutStep: StepKind {
    static let info = StepInfo(
        type: "optOut", title: "Opt out", group: .data, summary: "Stops campaign calls to the customer's number.",
        description: """
            Only for calls. The number goes on the campaign's opt-out list. If there is none, or the customer has \
            called, it goes on the suppression list.
            """,
        example: #"{"failure": "agent"}"#,
        fields: [.next, .exit("failure", "Failure", "The step if the number is withheld.").required], awaits: .result)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition { turn.request(.call(.optOut)) }
}
