import Expressions
import Foundation
import JSONDocuments

/// The interpreter's next move.
enum Transition {
    /// Runs the step at the state's place.
    case enter
    case resume(FlowInput)
    case exit(String)
    case wait(FlowStatus)
    case finish(FlowStatus)

    static let next = Transition.exit("next")
}

/// The reason why a step cannot continue. It is stored in reports, so it contains no values of variables.
struct StepFailure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}

/// The work between one input and the next wait.
struct Turn {
    let program: FlowProgram
    let now: Date
    var state: FlowState
    var actions: [FlowAction] = []
    /// A message that is on its way to a bot step.
    var diverted: String?

    mutating func run(_ first: Transition) -> FlowProgram.Progress {
        let budget = SharedStepBudget(FlowLimits.expressionSteps, "in one turn", within: program.rehearsalBudget)
        return budget.charging { run(first, within: budget) }
    }

    private mutating func run(_ first: Transition, within budget: SharedStepBudget) -> FlowProgram.Progress {
        var transition = first
        while true {
            do {
                guard let next = try perform(transition) else { break }
                // A step can absorb the error, as a failure path does.
                if let failure = budget.failure { throw StepFailure(failure) }
                transition = next
            } catch {
                actions.append(.fail(state.place, "\(error)"))
                state.finish(as: .failed)
                break
            }
        }
        return (state, actions)
    }

    mutating func warn(_ text: String) { actions.append(.warning(state.place, text)) }

    mutating func request(_ request: FlowRequest) -> Transition {
        actions.append(.request(request))
        return .wait(.result)
    }

    /// Saves a result in the step's variable, and returns its exit.
    mutating func accept(_ result: FlowResult, at step: Step) throws -> Transition {
        if result.isFailure { throw StepFailure(result.detail ?? "The step failed.") }
        if let warning = result.warning { warn(warning) }
        if let name = step.fields["saveAs"]?.text {
            let needs = result.needs.union(needs(ofResultOf: step))
            assign(result.value, to: name)
            state.frame.needs[name] = needs
            state.frame.sensitive.paths.formUnion(result.sensitiveFields.map { "\(name).\($0)" })
            state.setDecision(result.decision, for: name)
        }
        return .exit(result.exit)
    }

    /// Finishes the flow, unless the result is a failure.
    mutating func end(after result: FlowResult, at step: Step) throws -> Transition {
        _ = try accept(result, at: step)
        actions.append(.end)
        return .finish(.ended)
    }

    /// Returns nil when the turn is over.
    private mutating func perform(_ transition: Transition) throws -> Transition? {
        guard let step = program.step(in: state) else {
            throw StepFailure("The flow has no step \"\(state.place.step)\".")
        }
        switch transition {
        case .enter:
            actions.append(.entered(state.place))
            state.candidates = []
            if state.stepCount == 0 { try normalizeState() }
            try countStep()
            warnOfWithheldValues(in: step)
            return try attempt(step, with: nil)
        case .resume(let input): return try attempt(step, with: input)
        case .exit(let name):
            guard let exit = step.exit(name) else { throw StepFailure("The step has no path \"\(name)\".") }
            actions.append(.left(state.place, exit: exit.path))
            state.frame.place.step = exit.target
            state.attempts = 0
            return .enter
        case .wait(let status): state.status = status
        case .finish(let status): state.finish(as: status)
        }
        return nil
    }

    private mutating func countStep() throws {
        state.stepCount += 1
        state.stepsWithoutAnswer += 1
        guard state.stepsWithoutAnswer <= FlowLimits.stepsWithoutAnswer else {
            throw StepFailure(
                "The flow ran \(FlowLimits.stepsWithoutAnswer) steps without an answer from the customer.")
        }
        guard state.stepCount <= FlowLimits.stepsInRun else {
            throw StepFailure("The flow has reached its limit of \(FlowLimits.stepsInRun) steps.")
        }
    }

    /// A step that fails has no effect, except that its variable loses any earlier result.
    private mutating func attempt(_ step: Step, with input: FlowInput?) throws -> Transition {
        let before = state
        let actionCount = actions.count
        do {
            let transition =
                try input.map { try step.kind.resume(step, with: $0, &self) } ?? step.kind.enter(step, &self)
            if state.frame.variables != before.frame.variables || state.context != before.context {
                listWithheldAttributes()
                try normalizeState()
            }
            return transition
        } catch {
            state = before
            actions.removeSubrange(actionCount...)
            guard step.exit("failure") != nil else { throw error }
            warn("\(error)")
            save(.null, at: step)
            return .exit("failure")
        }
    }

    /// Gives the state the form that it has after storing, in which 2.0 is 2, so that tests and real runs agree.
    private mutating func normalizeState() throws {
        state.updateLanguageVariable()
        let bytes = state.json.encoded
        guard bytes.count <= FlowLimits.stateBytes else {
            throw StepFailure("The flow's variables would be larger than \(FlowLimits.stateBytes >> 10) KB.")
        }
        guard max(state.frame.variables.nesting, state.context.nesting) <= FlowLimits.nesting else {
            throw StepFailure("The flow's variables would have more than \(FlowLimits.nesting) levels.")
        }
        state = try FlowState(json: JSONParser.parse(bytes))
    }
}
