import JSONDocuments

enum IdentifyStep: StepKind {
    static let info = StepInfo(
        type: "identify", title: "Identify", group: .data, summary: "Links the conversation to a customer.",
        description: """
            Agents see that customer as a proposal. The variable customer gets the stored profile only if earlier \
            steps have proved the identity, and this step says so.
            """,
        example: #"{"email": "{{customer.email}}", "failure": "agent"}"#,
        fields: identifiers + [
            StepField(
                "verified", "Verified", .flag,
                "Set it if earlier steps have proved the identity. Otherwise the link is unverified."),
            StepField(
                "routeByClaim", "Route by the claim", .flag,
                "Lets conditions, tables and routing read the unverified profile. Messages still cannot."),
            .next, .exit("failure", "Failure", "The step if the values are empty or refused.").required,
        ],
        awaits: .result, kinds: [.conversation, .waiting])

    private static let identifiers: [StepField] = [
        .template("email", "Email", "The customer's email address."),
        .template("phone", "Phone", "The customer's phone number."),
        .template("externalId", "External id", "The customer's id in another system."),
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        let contact: [JSONValue.Member] = try identifiers.compactMap { field in
            try turn.text(field.name, of: step).map { .init(field.name, .text($0)) }
        }
        guard !contact.isEmpty else { throw StepFailure("The email address, phone number and external id are empty.") }
        let flags = ["verified", "routeByClaim"].filter { step.fields[$0] == true }.map { JSONValue.Member($0, true) }
        return turn.request(.identify(.object(contact + flags)))
    }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        let found = input.result.value
        // An identifier from a record or another system is none that the person gave.
        var needs = found["verified"] == true ? ProofNeeds() : turn.state.customerNeeds
        for field in identifiers where found["verified"] == false && step.fields[field.name] != nil {
            needs[field.name] = turn.needs(of: step.reads(below: field.name))
        }
        turn.state.customerNeeds = needs
        // Only a rehearsal's result has neither field.
        if let earlier = turn.state.context["customer"]?["id"], found["id"] ?? found["verified"] ?? earlier != earlier {
            // The gaps in this profile must not be filled from another customer's.
            let blank = JSONValue.object(turn.state.context.entries(at: "customer").map { .init($0.name, .null) })
            turn.state.context = turn.state.context.setting(
                "customer", to: blank.setting("attributes", to: .object([])))
        }
        turn.updateContext("customer", with: found)
        turn.completeTimeZone()
        return try turn.accept(input.result, at: step)
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        guard identifiers.allSatisfy({ step.fields[$0.name] == nil }) else { return }
        checker.report(.schema, step, "", "needs email, phone or externalId")
    }
}
