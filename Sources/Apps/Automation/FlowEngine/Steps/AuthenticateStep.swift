import Expressions
import JSONDocuments
import Localization
import SaidValues

/// The values of the attribute that ``AuthenticateStep`` sets.
package enum Authentication: String, Sendable {
    case verified = "Identified and verified"
    case identified = "Identified only"
    case unknown = "Not identified or verified"

    package static let attribute = "authentication"
}

enum AuthenticateStep: StepKind {
    private enum Stage: String {
        case number, identifier, code
    }

    static let info = StepInfo(
        type: "authenticate", title: "Authenticate", group: .data,
        summary: "Identifies the customer in another system, and verifies a secret code.",
        description: """
            It sets the attributes authentication, customerIdentifier, customerName, authenticationMethod, \
            authenticationAttempts and, after a failure, authenticationFailure. Anything but digits, and silence on \
            the phone, is a failed attempt. The key * opts out. The code is sensitive. A call is not asked again for \
            what it has proved. The right code for the caller's own number also sets customer.verified.
            """,
        example: """
            {"numberAction": "find-by-phone", "identifierAction": "find-by-account", "verifyAction": "check-pin",
             "unidentified": "agent"}
            """,
        fields: actionFields + textFields + exitFields, awaits: .message)

    private static let inputs = [
        "numberAction": ["phone"], "identifierAction": ["identifier"], "verifyAction": ["id", "code"],
    ]
    private static let actionFields: [StepField] = [
        action("numberAction", "Find by number", "Gets phone, and returns id and name. Without it, everyone is asked."),
        action("identifierAction", "Find by identifier", "Gets identifier, and returns id and name.").required,
        action("verifyAction", "Verify", "Gets id and code, and returns valid. Without it, no code is asked for."),
    ]
    private static let textFields: [StepField] = [
        StepField(
            "identifierText", "Question for the identifier", StepField.templateText, "Asks for digits.",
            role: .template,
            standard: .text(
                CustomerText(
                    "Please enter your account number, followed by the hash key. If you do not have it, press star."
                ).english)
        ).translatable,
        StepField("retries", "Retries", .integer(0...10), "How often to ask for the identifier again.", standard: 3),
        StepField(
            "codeText", "Question for the code", StepField.templateText, "Asks for digits.", role: .template,
            standard: .text(CustomerText("Please enter your PIN, followed by the hash key.").english)
        ).translatable,
        StepField("codeRetries", "Retries of the code", .integer(0...10), "How often to ask again.", standard: 3),
        StepField(
            "retryText", "Retry message", StepField.templateText, "Precedes a repeated question.", role: .template,
            standard: .text(CustomerText("Sorry, that did not match.").english)
        ).translatable,
        StepField(
            "timeoutSeconds", "Timeout (seconds)", .integer(1...43_200), "The time for each answer.", standard: 300),
    ]
    private static let exitFields: [StepField] = [
        .next, StepField.exit("unidentified", "Not identified", "The step after the last wrong identifier.").required,
        .exit("unverified", "Not verified", "The step after the last wrong code.", fallback: "unidentified"),
        .exit("optOut", "Opted out", "The step if the customer presses * or refuses.", fallback: "unidentified"),
        .exit(
            "failure", "Failure", "The step if a data action fails, or an unencrypted call cannot take the code.",
            fallback: "unidentified"),
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        let attributes = turn.state.attributes
        // On a written channel the customer's browser can have set the attributes.
        let isCall = turn.state.context["conversation"]?["mediaType"] == "voice"
        let known = isCall ? Authentication(rawValue: attributes.string(Authentication.attribute)) : nil
        if known == .verified { return .next }
        if known == .identified { return try verify(step, &turn) }
        turn.setAttributes(["customerIdentifier": .null, "customerName": .null, "authenticationMethod": .null])
        turn.setAttributes([Authentication.attribute: .text(Authentication.unknown.rawValue)])
        guard step.fields["numberAction"] != nil, let phone = turn.state.context["customer"]?["phone"]?.text else {
            return try begin(.identifier, step, &turn)
        }
        set(.number, step, &turn)
        return run("numberAction", ["phone": .text(phone)], step, &turn)
    }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        guard let stage = Stage(rawValue: turn.state.frame.dialogs[step.id]?.text ?? Stage.identifier.rawValue) else {
            throw StepFailure("The authentication is at a stage that this release does not know.")
        }
        switch input {
        case .result(let result): return try take(result, at: stage, step, &turn)
        case .timeout: return giveUp(stage, &turn)
        case .exposed(let reason):
            turn.warn(reason)
            return leave(by: "failure", because: "unencrypted", &turn)
        case .message("*"): return leave(by: "optOut", because: "optOut", &turn)
        case .message(let text) where turn.isRefusal(text, of: .digits, readAs: turn.reader(of: text).answer(.digits)):
            return leave(by: "optOut", because: "optOut", &turn)
        case .message, .silence, .unheard:
            let count = Int(turn.state.attributes.string("authenticationAttempts")) ?? 0
            turn.setAttributes(["authenticationAttempts": .whole(min(max(count, 0), 999) + 1)])
            guard case .message(let text) = input,
                let digits = turn.reader(of: text).answer(.digits).value.map(JSONValue.text)
            else {
                return try retry(stage, step, &turn)
            }
            guard stage == .code else { return run("identifierAction", ["identifier": digits], step, &turn) }
            let id = turn.state.attributes.string("customerIdentifier")
            return run("verifyAction", ["id": .text(id), "code": digits], step, &turn)
        }
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        for (path, action) in step.references {
            guard let target = checker.targets[action], let given = inputs[path] else { continue }
            let known = target.inputs ?? []
            let output = path == "verifyAction" ? "valid" : "id"
            let fits = given.allSatisfy(known.map(\.name).contains)
            if !fits || known.contains(where: { $0.isRequired && !given.contains($0.name) }) {
                let names = given.joined(separator: " and ")
                checker.report(.contract, step, path, "the \(action.label) must take \(names), and need no other input")
            } else if target.outputs?.contains(where: { $0.name == output && !$0.isSensitive }) == false {
                checker.report(.contract, step, path, "the \(action.label) needs the output \(output), not sensitive")
            }
        }
    }

    private static func action(_ name: String, _ title: String, _ note: String) -> StepField {
        StepField(name, title, .identifier, note, references: .actions)
    }

    private static func take(
        _ result: FlowResult, at stage: Stage, _ step: Step, _ turn: inout Turn
    ) throws -> Transition {
        if result.isFailure {
            turn.warn(result.detail ?? "The data action failed.")
            turn.setAttributes([Authentication.attribute: .text(Authentication.unknown.rawValue)])
            return leave(by: "failure", because: "backend", &turn)
        }
        if stage == .code {
            guard result.value["valid"] == true else { return try retry(stage, step, &turn) }
            turn.setAttributes([
                Authentication.attribute: .text(Authentication.verified.rawValue), "authenticationFailure": .null,
            ])
            // An entered identifier can be another person's than the number's.
            if turn.state.attributes["authenticationMethod"] == "number",
                turn.state.context["customer"]?["basis"] == "callerNumber"
            {
                turn.updateContext("customer", with: ["verified": true, "basis": "flow"])
            }
            return .next
        }
        let id = TextTemplate.text(of: result.value["id"] ?? .null)
        if id.isEmpty { return try stage == .number ? begin(.identifier, step, &turn) : retry(stage, step, &turn) }
        turn.setAttributes([
            Authentication.attribute: .text(Authentication.identified.rawValue), "customerIdentifier": .text(id),
            "customerName": result.sensitiveFields.contains("name") ? .null : result.value["name"] ?? .null,
            "authenticationMethod": stage == .number ? "number" : "entered", "authenticationFailure": .null,
        ])
        return try verify(step, &turn)
    }

    private static func verify(_ step: Step, _ turn: inout Turn) throws -> Transition {
        step.fields["verifyAction"] == nil ? .next : try begin(.code, step, &turn)
    }

    private static func set(_ stage: Stage, _ step: Step, _ turn: inout Turn) {
        turn.state.frame.dialogs = turn.state.frame.dialogs.setting(step.id, to: .text(stage.rawValue))
        turn.state.attempts = 0
    }

    private static func begin(_ stage: Stage, _ step: Step, _ turn: inout Turn) throws -> Transition {
        set(stage, step, &turn)
        return try ask(stage, step, &turn)
    }

    private static func retry(_ stage: Stage, _ step: Step, _ turn: inout Turn) throws -> Transition {
        turn.state.attempts += 1
        guard turn.state.attempts <= step.fields.int(at: stage == .code ? "codeRetries" : "retries") ?? 0 else {
            return giveUp(stage, &turn)
        }
        if let text = try turn.text("retryText", of: step) { turn.say(turn.translatingDefault(text)) }
        return try ask(stage, step, &turn)
    }

    private static func ask(_ stage: Stage, _ step: Step, _ turn: inout Turn) throws -> Transition {
        let question = try turn.requiredText(stage == .code ? "codeText" : "identifierText", of: step)
        turn.say(turn.translatingDefault(question))
        turn.actions.append(.startTimer(seconds: step.fields.int(at: "timeoutSeconds") ?? 0))
        turn.state.expectsSensitiveMessage = stage == .code
        return .wait(.message)
    }

    private static func run(_ field: String, _ inputs: JSONValue, _ step: Step, _ turn: inout Turn) -> Transition {
        turn.request(.lookup(.dataAction(id: step.fields.string(field), inputs: inputs)))
    }

    private static func giveUp(_ stage: Stage, _ turn: inout Turn) -> Transition {
        stage == .code
            ? leave(by: "unverified", because: "code", &turn) : leave(by: "unidentified", because: "identifier", &turn)
    }

    private static func leave(by exit: String, because reason: String, _ turn: inout Turn) -> Transition {
        turn.setAttributes(["authenticationFailure": .text(reason)])
        return .exit(exit)
    }
}
