import Expressions
import Foundation
import JSONDocuments
import Localization

/// One version of a flow. A draft has the version 0.
package struct FlowVersion: Hashable, Sendable {
    package let id: String
    package let version: Int

    package init(id: String, version: Int) {
        self.id = id
        self.version = version
    }

    init(_ place: FlowPlace) { self.init(id: place.flow, version: place.version) }
}

/// A flow with the flows that it calls: the interpreter. It has no effects, and the same arguments give the same
/// result.
package struct FlowProgram: Sendable {
    package typealias Progress = (state: FlowState, actions: [FlowAction])

    package let root: FlowVersion
    package private(set) var flow: Flow
    package var organization = FlowOrganization()
    /// On a call, the language of its number or campaign.
    package var numberLanguage: LanguageTag?
    private(set) var flows: [FlowVersion: Flow]
    private var calls: [FlowReference: FlowVersion] = [:]
    private(set) var rehearsalBudget: SharedStepBudget?

    /// Returns a step as it is written, with defaults.
    package func fields(ofStep id: String, in flow: FlowVersion) -> JSONValue? { flows[flow]?[id]?.fields }

    package init(_ flow: Flow, as root: FlowVersion) {
        self.root = root
        self.flow = flow
        flows = [root: flow]
    }

    /// Returns the program with its root flow in one of its languages, for checking.
    func translated(to language: LanguageTag) -> FlowProgram {
        var program = self
        program.flow = flow.translated(to: language)
        program.flows[root] = program.flow
        return program
    }

    /// The bots of all its flows.
    package var bots: Set<String> { Set(flows.values.flatMap(\.references).filter { $0.kind == .bots }.map(\.id)) }

    /// Whether it has a sensitive question, an authentication or a bot.
    package var mayAskForSecrets: Bool {
        !bots.isEmpty
            || flows.values.flatMap(\.steps).contains {
                $0.fields["sensitive"]?.flag == true || $0.kind is AuthenticateStep.Type
            }
    }

    /// Makes all later turns of this program and its copies share one budget. They fail once it is exhausted.
    package mutating func limitRehearsals() {
        rehearsalBudget = SharedStepBudget(FlowLimits.rehearsalExpressionSteps, "in one check or simulation")
    }

    /// Sets the version that runs when a step calls `reference`.
    package mutating func link(_ reference: FlowReference, to called: Flow, version: Int) {
        let target = FlowVersion(id: reference.id, version: version)
        calls[reference] = target
        flows[target] = called
    }

    package func called(_ reference: FlowReference) -> (version: FlowVersion, flow: Flow)? {
        guard let version = calls[reference], let flow = flows[version] else { return nil }
        return (version, flow)
    }

    /// Runs from the first step until the flow waits or finishes.
    /// - Parameter context: an object with the variables of the flow's kind.
    package func start(context: JSONValue, inputs: JSONValue, now: Date) -> Progress {
        var state = FlowState()
        state.frame = flow.firstFrame(as: root, inputs: inputs)
        state.context = flow.kind.context(from: context)
        // A test or a simulation can name the language directly.
        if let language = context.string(at: "conversation", "language").flatMap(LanguageTag.named(by:)) {
            state.adopt(language)
        }
        let latest: [FlowVersion] = calls.filter { $0.key.version == nil }.values.sorted { $0.id < $1.id }
        state.versions = .object(latest.map { .init($0.id, .whole($0.version)) })
        var turn = Turn(program: self, now: now, state: state)
        turn.completeTimeZone()
        turn.readWithheldAttributes()
        return turn.run(.enter)
    }

    /// Continues until the flow waits again or finishes. An input that the flow does not wait for changes nothing.
    package func step(_ state: FlowState, _ input: FlowInput, now: Date) -> Progress {
        guard input.isAwaited(in: state.status) else { return (state, []) }
        var turn = Turn(program: self, now: now, state: state)
        turn.state.expectsSensitiveMessage = false
        turn.state.isWithBot = false
        if case .message = input { turn.state.stepsWithoutAnswer = 0 }
        // A customer in a queue need not answer.
        if flow.kind == .waiting, state.status != .result { turn.state.stepsWithoutAnswer = 0 }
        return turn.run(turn.divertToBot(input) ?? .resume(input))
    }

    /// Computes the request whose result a stored run waits for.
    /// - Parameter now: the time of the turn that made the request.
    package func request(awaitedIn state: FlowState, now: Date) -> FlowRequest? {
        guard state.status == .result, let step = step(in: state) else { return nil }
        var turn = Turn(program: self, now: now, state: state)
        _ = try? step.kind.enter(step, &turn)
        guard case .request(let request) = turn.actions.last else { return nil }
        return request
    }

    /// Whether the actions of a turn show that the question open in `state` got a valid answer.
    package func isAnswered(_ state: FlowState, by actions: [FlowAction]) -> Bool {
        // A survey can also leave by `next` without a valid answer.
        let needsScore = step(at: state.place)?.kind.info.type == SurveyStep.info.type
        for action in actions {
            if case .survey = action { return true }
            if case .left(_, let exit) = action { return exit != "invalid" && !needsScore }
        }
        return false
    }

    /// Whether the open question takes any text.
    package func takesFreeText(in state: FlowState) -> Bool {
        asksForText(in: state) && step(at: state.place)?.fields["valid"]?.text == nil
    }

    /// Whether the open question takes a text, perhaps under a condition.
    func asksForText(in state: FlowState) -> Bool {
        guard let step = step(at: state.place), step.kind is AskStep.Type else { return false }
        return AnswerType(rawValue: step.fields.string("answer")) ?? .text == .text
    }

    func step(at place: FlowPlace) -> Step? { flows[FlowVersion(place)]?[place.step] }
}

extension Flow {
    func firstFrame(as version: FlowVersion, inputs given: JSONValue) -> FlowState.Frame {
        FlowState.Frame(
            place: FlowPlace(flow: version.id, version: version.version, step: start),
            variables: .object(inputs.map { .init($0, given[$0] ?? .null) }))
    }
}
