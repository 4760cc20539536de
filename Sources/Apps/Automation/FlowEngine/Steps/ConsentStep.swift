enum ConsentStep: StepKind {
    static let info = StepInfo(
        type: "consent", title: "Consent", group: .data,
        summary: "Records, revokes or checks the customer's consent to a campaign purpose.",
        description: """
            The record names the flow and the conversation. A consent lasts for its purpose's validity, and does not \
            lift an opt-out. Recording one fails unless the person has proved to own the address, or the centre has \
            reached them at it.
            """,
        example: #"{"purpose": "offers", "channel": "voice", "address": "{{customer.phone}}", "failure": "agent"}"#,
        fields: [
            StepField(
                "action", "Action", .choice(ConsentRequest.Action.allCases.map(\.rawValue)),
                "Whether to record the consent, revoke it, or only check for it.", standard: "record"),
            StepField("purpose", "Purpose", .identifier, "The subject of the consent.", references: .consentPurposes)
                .required,
            StepField(
                "channel", "Channel", .choice(["voice", "sms", "email", "whatsapp"]),
                "The channel on which the customer may be contacted."
            ).required,
            StepField.template("address", "Address", "The phone number or email address.").required.expecting(.text),
            .template("evidence", "Evidence", "The question and the answer. Default: the purpose's wording."),
            StepField(
                "verified", "Verified", .flag,
                "Set it if earlier steps have proved that the address is the person's own."),
            .next,
            .exit("missing", "No consent", "The step if a check finds no valid consent.", fallback: "failure"),
            .exit("failure", "Failure", "The step if the address is not proved, or a value cannot be used.").required,
        ], awaits: .result, kinds: FlowKind.withCustomer)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        guard let action = ConsentRequest.Action(rawValue: step.fields.string("action")) else {
            throw StepFailure("action: the value is unknown")
        }
        let channel = step.fields.string("channel")
        let address = try turn.requiredText("address", of: step)
        let request = ConsentRequest(
            action: action, purpose: step.fields.string("purpose"), channel: channel,
            address: channel == "email" ? address : try turn.phoneNumber(in: address),
            evidence: try turn.text("evidence", of: step))
        guard action != .record || step.fields["verified"] == true || turn.owns(address: request.address) else {
            throw StepFailure("No consent was recorded, because the person has not proved to own the address.")
        }
        return turn.request(.consent(request))
    }
}

/// A flow's request about the consent for one address.
package struct ConsentRequest: Codable, Sendable {
    package enum Action: String, Codable, CaseIterable, Sendable {
        case record, revoke, check
    }

    package let action: Action
    package let purpose: String
    package let channel: String
    package let address: String
    package let evidence: String?
}
