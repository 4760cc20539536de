import JSONDocuments

/// The input that a run waits for, or the way in which it has finished.
package enum FlowStatus: String, Sendable, CaseIterable {
    case message, timer, result, transferred, ended, failed
}

/// Everything that a run remembers between two inputs. It holds sensitive values until the run finishes.
package struct FlowState: Sendable {
    /// The position and variables of one flow.
    struct Frame {
        var place: FlowPlace
        var variables: JSONValue
        var sensitive = SensitivePaths()
        /// Those of the variables.
        var needs = ProofNeeds()
        /// The state of the bot of each step, which can hold sensitive values.
        var dialogs: JSONValue = [:]
        /// The bot step whose task is in progress.
        var taskOf: String?
    }

    package internal(set) var status: FlowStatus
    package internal(set) var expectsSensitiveMessage: Bool
    /// Whether the open question is a bot's, which accepts any message.
    package internal(set) var isWithBot: Bool
    /// Whether the latest question of a bot is a confirmation.
    var botAsksForConsent: Bool
    var frame: Frame
    /// The flows that wait for a call to return, outermost first.
    var callers: [Frame]
    /// The built-in variables.
    var context: JSONValue
    /// Those of the conversation's attributes.
    var attributeNeeds: ProofNeeds
    /// Those of the customer's identifiers that a step has taken from other values.
    var customerNeeds: ProofNeeds
    /// The version of each called flow that was the latest at the start.
    var versions: JSONValue
    /// The decisions of tables by the call depth and the variable that has their outputs, oldest first.
    var decisions: JSONValue
    /// The answers that the open question has rejected.
    var attempts: Int
    /// The readings of an ambiguous answer, among which the open question asks the customer to choose.
    var candidates: [String]
    /// The dates and times that the customer has given, in their machine form. None is sensitive.
    var saidDates: [String]
    /// The tag of the language in which they are said; empty for digits.
    var saidLanguage: String
    /// Whether a bot with several languages has replied.
    var hasMultilingualBot: Bool
    var stepCount: Int
    var stepsWithoutAnswer: Int

    /// The state of a run that has not started. It waits for no input.
    package init() { self.init(status: .failed, json: [:]) }

    /// Reads the result of ``json``, and throws if this release does not know its status.
    package init(json: JSONValue) throws {
        guard let status = FlowStatus(rawValue: json.string("status")) else {
            throw StepFailure("The flow's state has a status that this release does not know.")
        }
        self.init(status: status, json: json)
    }

    private init(status: FlowStatus, json: JSONValue) {
        self.status = status
        expectsSensitiveMessage = json["expectsSensitiveMessage"] == true
        isWithBot = json["isWithBot"] == true
        botAsksForConsent = json["botAsksForConsent"] == true
        frame = Frame(json: json["frame"] ?? .null)
        callers = json.items(at: "callers").map(Frame.init(json:))
        context = .object(json.entries(at: "context"))
        attributeNeeds = ProofNeeds(json: json["attributeNeeds"])
        customerNeeds = ProofNeeds(json: json["customerNeeds"])
        versions = .object(json.entries(at: "versions"))
        decisions = .object(json.entries(at: "decisions"))
        attempts = json.int(at: "attempts") ?? 0
        candidates = json.strings(at: "candidates")
        saidDates = json.strings(at: "saidDates")
        saidLanguage = json.string("saidLanguage")
        hasMultilingualBot = json["hasMultilingualBot"] == true
        stepCount = json.int(at: "stepCount") ?? 0
        stepsWithoutAnswer = json.int(at: "stepsWithoutAnswer") ?? 0
    }

    package var json: JSONValue {
        [
            "status": .text(status.rawValue), "expectsSensitiveMessage": .flag(expectsSensitiveMessage),
            "frame": frame.json, "callers": .list(callers.map(\.json)), "context": context, "versions": versions,
            "decisions": decisions, "attempts": .whole(attempts), "stepCount": .whole(stepCount),
            "stepsWithoutAnswer": .whole(stepsWithoutAnswer), "isWithBot": .flag(isWithBot),
            "candidates": .texts(candidates), "saidDates": .texts(saidDates), "saidLanguage": .text(saidLanguage),
            "hasMultilingualBot": .flag(hasMultilingualBot), "attributeNeeds": attributeNeeds.json,
            "customerNeeds": customerNeeds.json, "botAsksForConsent": .flag(botAsksForConsent),
        ]
    }

    package var isFinished: Bool { status == .transferred || status == .ended || status == .failed }
    package var place: FlowPlace { frame.place }
    package var maskedVariables: JSONValue { context.merging(frame.sensitive.masking(frame.variables)) }

    /// The flow with which the run started.
    package var root: FlowVersion { FlowVersion((callers.first ?? frame).place) }

    package func pinnedVersion(of flow: String) -> Int? { versions.int(at: flow) }

    var attributes: JSONValue { (context["conversation"] ?? context["item"])?["attributes"] ?? [:] }

    mutating func finish(as status: FlowStatus) {
        self.status = status
        frame.variables = frame.sensitive.masking(frame.variables)
        frame.dialogs = [:]
        // A need can be a sensitive answer.
        frame.needs = ProofNeeds()
        attributeNeeds = ProofNeeds()
        customerNeeds = ProofNeeds()
        for index in callers.indices {
            callers[index].variables = [:]
            callers[index].dialogs = [:]
            callers[index].needs = ProofNeeds()
        }
    }
}

extension FlowState.Frame {
    fileprivate init(json: JSONValue) {
        place = FlowPlace(flow: json.string("flow"), version: json.int(at: "version") ?? 0, step: json.string("step"))
        variables = .object(json.entries(at: "variables"))
        sensitive = SensitivePaths(paths: Set(json.strings(at: "sensitive")))
        needs = ProofNeeds(json: json["needs"])
        dialogs = .object(json.entries(at: "dialogs"))
        taskOf = json["taskOf"]?.text
    }

    fileprivate var json: JSONValue {
        [
            "flow": .text(place.flow), "version": .whole(place.version), "step": .text(place.step),
            "variables": variables, "sensitive": .texts(sensitive.paths.sorted()), "dialogs": dialogs,
            "taskOf": taskOf.map(JSONValue.text) ?? .null, "needs": needs.json,
        ]
    }
}
