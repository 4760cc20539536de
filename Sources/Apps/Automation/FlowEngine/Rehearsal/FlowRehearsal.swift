import Foundation
import JSONDocuments

/// A run without a conversation, for tests and the simulator. It records the actions as events instead of performing
/// them.
package struct FlowRehearsal: Sendable {
    /// Returns the result of a request for which the script has none, or nil to leave the flow waiting.
    package typealias Resolver = (FlowRequest) async throws -> FlowResult?

    private static let kinds =
        "entered left say timer attributes outcome survey warning request result transfer end fail"
    private static let eventFields: [Schema.Field] = [
        .required("kind", .choice(kinds.split(separator: " ").map(String.init))), .required("step", FlowScript.text),
        .optional("exit", FlowScript.text), .optional("text", .text(0...1_000_000)),
        .optional("choices", .list(FlowScript.text)), .optional("seconds", .integer(0...86_400)),
        .optional("value", .anything), .optional("cards", .list(.anything), "Those of a message, as in the API."),
    ]
    /// The fields of ``report``.
    package static let reportFields: [Schema.Field] = [
        .required(
            "status", .choice(FlowStatus.allCases.map(\.rawValue)), "The awaited input, or how the run finished."),
        .required("step", FlowScript.text), .required("sensitive", .flag, "The awaited answer is sensitive."),
        .required("variables", .anything, "With sensitive values masked."),
        .required("events", .list(.named("FlowEvent", .object(eventFields))), "Those since the request's state."),
    ]

    private(set) var state: FlowState
    private(set) var events: [JSONValue] = []
    private let program: FlowProgram
    private let script: FlowScript
    private let now: Date
    private var request: FlowRequest?
    /// The number of results that each step has had.
    private var resultCounts: JSONValue

    /// Starts a run.
    package init(_ program: FlowProgram, script: FlowScript, now: Date) {
        self.init(program, script: script, now: now, state: FlowState(), resultCounts: [:])
        let given = script.json["context"] ?? [:]
        let context = given.setting("wait", to: WaitFacts.example.json.merging(given["wait"]))
        record(program.start(context: context, inputs: script.json["inputs"] ?? [:], now: self.now))
    }

    /// Continues from a ``snapshot``.
    package init(_ program: FlowProgram, script: FlowScript, now: Date, snapshot: JSONValue) throws {
        self.init(
            program, script: script, now: now, state: try FlowState(json: snapshot),
            resultCounts: snapshot["resultCounts"] ?? [:])
    }

    private init(_ program: FlowProgram, script: FlowScript, now: Date, state: FlowState, resultCounts: JSONValue) {
        self.program = program
        self.script = script
        self.now = script.now ?? now
        self.state = state
        self.resultCounts = resultCounts
    }

    /// A ``FlowState`` in JSON, with its sensitive values.
    package var snapshot: JSONValue { state.json.setting("resultCounts", to: resultCounts) }

    package var report: JSONValue {
        [
            "status": .text(state.status.rawValue), "step": .text(step),
            "sensitive": .flag(state.expectsSensitiveMessage),
            "variables": state.maskedVariables, "events": .list(events),
        ]
    }

    var step: String { program.label(state.place) }

    /// Gives the flow an input, and then the results of its requests.
    package mutating func advance(with input: FlowInput?, resolve: Resolver) async throws {
        if case .timeout = input { state.addToWait(at: program.step(at: state.place)) }
        if let input { record(program.step(state, input, now: now)) }
        while state.status == .result {
            let earlier = resultCounts.int(at: step) ?? 0
            var result = script.result(for: step, after: earlier)
            if result == nil, let request { result = try await resolve(request) }
            guard let result else { return }
            resultCounts = resultCounts.setting(step, to: .whole(earlier + 1))
            if let request, case .transfer = request, !result.isFailure {
                add("transfer", at: step, ["value": Self.shown(arguments(of: request), as: result)])
            } else {
                let value = SensitivePaths(paths: Set(result.sensitiveFields)).masking(result.value)
                add(
                    "result", at: step,
                    .textFields(["exit": result.exit, "text": result.detail]).setting("value", to: value))
            }
            record(program.step(state, .result(result), now: now))
        }
    }

    private mutating func add(_ kind: String, at step: String, _ fields: JSONValue? = nil) {
        events.append(JSONValue.textFields(["kind": kind, "step": step]).merging(fields))
    }

    private mutating func record(_ progress: FlowProgram.Progress) {
        var step = step
        state = progress.state
        for action in progress.actions {
            switch action {
            case .entered(let place):
                step = program.label(place)
                add("entered", at: step)
            case .left(let place, let exit): add("left", at: program.label(place), ["exit": .text(exit)])
            case .say(let text, let choices): add("say", at: step, ["text": .text(text), "choices": .texts(choices)])
            case .show(let message):
                add(
                    "say", at: step,
                    ["text": .text(message.text), "choices": .texts(message.choices), "cards": message.json])
            case .startTimer(let seconds): add("timer", at: step, ["seconds": .whole(seconds)])
            case .setAttributes(let values):
                let members: [JSONValue.Member] = values.sorted { $0.key < $1.key }.map {
                    .init($0.key, .text($0.value))
                }
                add("attributes", at: step, ["value": .object(members)])
            case .outcome(let name, let isSuccess):
                add("outcome", at: step, .textFields(["text": name, "value": isSuccess ? "success" : "failure"]))
            case .survey(let name, let score): add("survey", at: step, ["text": .text(name), "value": .whole(score)])
            case .warning(let place, let text): add("warning", at: program.label(place), ["text": .text(text)])
            case .request(let request):
                self.request = request
                let type = program.step(at: state.place)?.kind.info.type
                add("request", at: step, .textFields(["text": type]).setting("value", to: arguments(of: request)))
            case .end: add("end", at: step)
            case .fail(let place, let text): add("fail", at: program.label(place), ["text": .text(text)])
            }
        }
    }

    private func arguments(of request: FlowRequest) -> JSONValue {
        switch request {
        case .lookup(.hours(let line)): return ["serviceLine": .text(line)]
        case .lookup(.bot(let request)): return ["bot": .text(request.bot)]
        case .lookup(.knowledge(let request)): return ["query": .text(request.query)]
        case .lookup(.table(_, _, let values)), .identify(let values), .updateItem(let values): return values
        case .createTask(let body), .callback(let body), .voicemail(let body), .changeRouting(let body): return body
        case .lookup(.queue(let query)): return ["queue": .text(query.queue), "skills": .texts(query.skills)]
        case .invitation(let choice):
            return .fields(["invite": .flag(choice.isWanted), "address": choice.address.map(JSONValue.text)])
        case .consent(let request):
            return .textFields([
                "action": request.action.rawValue, "purpose": request.purpose, "channel": request.channel,
                "address": request.address,
            ])
        case .call(.keepPlace(let number, let text)): return .textFields(["number": number, "text": text])
        case .call(.recording(let change)):
            return .textFields([
                "recording": change.recording?.rawValue, "transcription": change.transcribes.map { $0 ? "on" : "off" },
            ])
        case .lookup(.dataAction(_, let inputs)):
            let step = program.step(at: state.place)
            let hidden = (inputs.members ?? []).map(\.name).filter {
                state.frame.sensitive.cover(step?.reads(below: "inputs/\($0.pointerEscaped)") ?? [])
                    || ($0 == "code" && step?.kind is AuthenticateStep.Type)
            }
            return SensitivePaths(paths: Set(hidden)).masking(inputs)
        case .call(.payment(let application, let amount, let reference)):
            return .textFields(["application": application, "amount": amount, "reference": reference])
        case .call(.forward(let number)): return ["number": .text(number)]
        case .call(.voicemail(let queue, _)): return ["queue": .text(queue)]
        case .call(.optOut), .disconnect: return [:]
        case .transfer(let transfer): return transfer.body
        }
    }

    /// Returns a transfer in the terms of its step, with the ids that the result has found for its names.
    static func shown(_ requested: JSONValue, as result: FlowResult) -> JSONValue {
        var transfer = result.value["queue"] == nil ? requested : result.value
        for (field, name) in Turn.routingTargets { transfer = transfer.setting(field, to: transfer["routing"]?[name]) }
        let skills = transfer["skills"]?.list?.map { $0.members?.count == 1 ? $0["skill"] ?? $0 : $0 }
        return transfer.setting("routing", to: nil).setting("skills", to: skills.map(JSONValue.list))
    }
}

extension FlowRequest {
    /// The success that a rehearsal can assume. Only opening hours and queues have one among the lookups.
    package var assumedResult: FlowResult? {
        switch self {
        case .lookup(.hours): FlowResult(value: ["state": "open"])
        case .lookup(.queue): FlowResult(value: QueueStatusStep.quiet)
        case .lookup: nil
        case .identify(let values): FlowResult(value: values.setting("routeByClaim", to: nil))
        case .updateItem(let values): FlowResult(value: values)
        case .createTask(let item): FlowResult(value: ["id": "w-example", "dueDate": item["dueDate"] ?? .null])
        case .callback, .voicemail, .transfer, .call, .changeRouting, .disconnect, .invitation, .consent: FlowResult()
        }
    }
}
