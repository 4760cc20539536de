import Expressions
import Foundation
import JSONDocuments
import Localization
import SaidValues
import TextAnalysis

enum BotStep: StepKind {
    static let info = StepInfo(
        type: "bot", title: "Bot", group: .conversation, summary: "Lets a bot talk with the customer.",
        description: """
            The bot recognizes intents, asks for their slots and answers from its knowledge bases. When an intent's \
            slots are filled, the flow takes that task's path. Lead the path back to this step, and the bot resumes an \
            interrupted task or asks whether there is anything else. A request for an agent also works at the \
            questions on a task's path. The variable has the fields intent and reason, and one for each slot.
            """,
        example: """
            {"bot": "shop", "saveAs": "request", "tasks": [{"intent": "track-order", "next": "find-order"}], "agent": \
            "agent"}
            """,
        fields: fields, awaits: .message)

    private static let task: [StepField] = [
        StepField("intent", "Intent", .identifier, "The id of one of the bot's intents.").required,
        StepField.exit("next", "Task", "The first step of the task.").required,
    ]
    private static let fields: [StepField] = [
        StepField("bot", "Bot", .identifier, "The bot to run.", references: .bots).required,
        .message("text", "Question", "The opening question. Default: the bot's own."),
        StepField.list("tasks", "Tasks", "The intents that the flow carries out.", limit: 50, of: task).optional,
        .values("slots", "Known slots", "Values that the bot need not ask for, by the slot's name."),
        .saveAs("The variable for the intent and its slots."),
        StepField("challenger", "Second bot", .identifier, "A bot to compare with the first.", references: .bots),
        StepField(
            "challengerPercent", "Its share (%)", .integer(0...100), "The sessions of the second bot.", standard: 50),
        StepField(
            "timeoutSeconds", "Timeout (seconds)", .integer(1...43_200), "The time for each answer.", standard: 300),
        .next, StepField.exit("agent", "Agent", "The step if the customer needs a person.").required,
        .exit("failure", "Failure", "The step if the bot or its engine fails.", fallback: "agent"),
        .exit("timeout", "Timeout", "The step if no answer arrives in time.", fallback: "next"),
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        turn.state.frame.taskOf = nil
        return try request(step, message: turn.diverted.take(), &turn)
    }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        let result: FlowResult
        switch input {
        case .message(let text): return try request(step, message: text, &turn)
        case .silence: return try request(step, message: "", &turn)
        case .timeout: return .exit("timeout")
        case .unheard(let reason), .exposed(let reason): result = .failure(reason)
        case .result(let given): result = given
        }
        guard let reply = result.bot else {
            turn.warn(result.detail ?? "The bot failed.")
            turn.say(turn.text(CustomerText("Sorry, I cannot help with that at the moment.")))
            turn.save(.null, at: step)
            return .exit("failure")
        }
        turn.state.frame.dialogs = turn.state.frame.dialogs.setting(step.id, to: .text(reply.dialog))
        if reply.isMultilingual == true { turn.state.hasMultilingualBot = true }
        if let detail = result.detail { turn.warn(detail) }
        for (index, text) in reply.messages.enumerated() {
            turn.send(text, choices: index == reply.messages.count - 1 ? reply.choices : [], cards: reply.cards[index])
        }
        guard reply.outcome != .question else {
            turn.actions.append(.startTimer(seconds: step.fields.int(at: "timeoutSeconds") ?? 0))
            turn.state.expectsSensitiveMessage = reply.expectsSensitiveMessage
            turn.state.isWithBot = true
            turn.state.botAsksForConsent = reply.asksForConsent
            return .wait(.message)
        }
        _ = try turn.accept(result, at: step)
        turn.remember(dates: reply.saidDates, language: reply.saidLanguage)
        guard reply.outcome == .task else { return reply.outcome == .done ? .next : .exit(reply.outcome.rawValue) }
        guard let index = intents(of: step).firstIndex(of: result.value.string("intent")) else { return .exit("agent") }
        turn.state.frame.taskOf = step.id
        return .exit("tasks/\(index)/next")
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        for (path, bot) in step.references where checker.program.isSecure && checker.targets[bot]?.isExternal == true {
            checker.report(
                .sensitive, step, path, "the \(bot.label) uses an outside service, which a flow with a payment must not"
            )
        }
        let intents = intents(of: step)
        for (index, intent) in intents.enumerated() where !intent.isEmpty {
            let path = "tasks/\(index)/intent"
            if intents[..<index].contains(intent) { checker.report(.schema, step, path, "occurs twice") }
            for (_, bot) in step.references {
                guard let known = checker.targets[bot]?.intents, !known.contains(intent) else { continue }
                let hint = Spelling.hint(for: intent, among: known)
                checker.report(.contract, step, path, "the \(bot.label) has no intent \"\(intent)\"\(hint)")
            }
        }
    }

    /// Returns the data actions that a task's path reaches before the flow asks anything, with all of its called flows'.
    private static func actions(ofTask index: Int, _ step: Step, _ turn: Turn) -> [String] {
        let flow = turn.program.flows[FlowVersion(turn.state.place)]
        var pending = [step.exit("tasks/\(index)/next")?.target].compactMap(\.self)
        var reached = Set(pending)
        var references: [FlowReference] = []
        while let id = pending.popLast() {
            guard let next = flow?[id], next.kind.info.awaits != .message else { continue }
            let called = turn.program.callLevels(from: next).joined().compactMap(turn.program.called)
            references += next.references.map(\.reference) + called.flatMap(\.flow.references)
            pending += next.exits.map(\.target).filter { reached.insert($0).inserted }
        }
        return Set(references.filter { $0.kind == .actions }.map(\.id)).sorted()
    }

    private static func intents(of step: Step) -> [String] {
        step.fields.items(at: "tasks").map { $0.string("intent") }
    }

    private static func request(_ step: Step, message: String?, _ turn: inout Turn) throws -> Transition {
        var request = BotRequest(bot: step.fields.string("bot"))
        request.challenger = step.fields["challenger"]?.text
        request.challengerPercent = step.fields.int(at: "challengerPercent") ?? 0
        request.flow = turn.state.place.flow
        request.step = step.id
        request.tasks = intents(of: step)
        request.unaskedActions = Dictionary(
            request.tasks.enumerated().map { ($1, actions(ofTask: $0, step, turn)) }, uniquingKeysWith: +)
        request.dialog = turn.state.frame.dialogs[step.id]?.text
        request.message = message
        request.now = turn.now
        request.language = turn.conversationLanguage?.text
        request.timeZone = turn.program.timeZone(in: turn.state).identifier
        if request.dialog == nil { request.question = try turn.text("text", of: step) }
        for slot in try turn.object("slots", of: step).members ?? [] where slot.value != .null {
            request.slots[slot.name] = TextTemplate.text(of: slot.value)
        }
        return turn.request(.lookup(.bot(request)))
    }
}

extension Turn {
    /// Returns to the bot if the customer asks for an agent at a question on a task's path.
    mutating func divertToBot(_ input: FlowInput) -> Transition? {
        guard let bot = state.frame.taskOf, case .message(let text) = input,
            Phrasebook.named(state.conversationLanguage, in: program.organization.catalogue).requestsAgent(text)
        else {
            return nil
        }
        if let step = program.step(in: state), MenuStep.choice(in: text, at: step, self).value != nil {
            return nil
        }
        if let step = program.step(in: state), step.kind is CardMenuStep.Type,
            let deck = try? CardMenuStep.deck(of: step, in: state, program),
            CardMenuStep.choice(in: text, at: step, deck, self).value != nil
        {
            return nil
        }
        actions.append(.left(state.place, exit: "agent"))
        state.frame.place.step = bot
        state.attempts = 0
        diverted = text
        return .enter
    }
}
