import AppCore
import FlowEngine
import Foundation
import JSONDocuments
import Knowledge
import Languages
import SaidValues
import TandemSDK
import TextAnalysis

/// The run of a flow for which a bot takes a turn.
package struct BotCaller: Sendable {
    let conversation: Conversation
    let lease: Int
    let turn: Int

    /// - Parameter turn: the same when the run repeats a turn after a crash.
    package init(_ conversation: Conversation, lease: Int, turn: Int) {
        self.conversation = conversation
        self.lease = lease
        self.turn = turn
    }

    package var origin: QueryLog.Origin {
        .init(conversation: conversation.id, division: conversation.division, cause: "flow \(lease) \(turn)")
    }
}

/// The interface of bots for flows and for agent assist.
package struct BotRunner: Sendable {
    package let bots: ConfigurationStore<Bot>
    package let knowledge: KnowledgeLibrary
    package let sessions: SessionStore
    let services: Services

    package init(_ services: Services) {
        bots = ConfigurationStore(services)
        knowledge = KnowledgeLibrary(services)
        sessions = SessionStore(services: services)
        self.services = services
    }

    /// Takes one turn. It is safe to repeat, but then fails if a ``BotService`` has had the message and its reply is lost.
    /// - Parameter caller: nil in a test or a simulation, which is not recorded and always gets the first bot.
    package func respond(to request: BotRequest, division: String?, caller: BotCaller?) async throws -> FlowResult {
        var dialog = try request.dialog.map { try TandemJSON.decode(Dialog.self, from: Array($0.utf8)) }
        if dialog == nil, let caller { dialog = Dialog(bot: try await sessions.open(for: request, caller, bots: bots)) }
        let id = dialog?.bot ?? request.bot
        guard let bot = try await bots.document(id, usableIn: division) else {
            return .failure("The bot \"\(id)\" is not available.")
        }
        if let caller, dialog?.lines != nil {
            let messages = try await services.context(of: caller.conversation, quotesAfter: .max).messages
            let redactions = try await sessions.redactions(for: request, caller)
            dialog?.noteWithdrawn(redactions + messages.count { $0.isDeleted || $0.replacedBy != nil })
        }
        let (turn, failure) = try await run(bot, dialog: dialog ?? Dialog(bot: id), request: request, caller: caller)
        if let caller, !turn.reply.isPremature { try await sessions.record(turn, by: bot, of: request, caller) }
        let intent = bot[intent: turn.task?.intent]
        let slots: JSONValue = turn.task.flatMap { intent?.values(of: $0) } ?? [:]
        var result = FlowResult(
            value: slots.setting("intent", to: intent.map { .text($0.id) }).setting(
                "reason", to: turn.reason.map { .text($0.rawValue) }))
        result.sensitiveFields = bot.slots.filter(\.sensitive).map(\.name)
        result.bot = turn.reply
        result.bot?.isMultilingual = bot.servedLanguages.count > 1
        result.bot?.asksForConsent = turn.asksForConsent
        result.detail = failure
        result.bot?.dialog = try turn.dialog.jsonText()
        return result
    }

    func run(
        _ original: Bot, dialog: Dialog, request: BotRequest, caller: BotCaller?
    ) async throws -> (DialogTurn, failure: String?) {
        let bot = original.serving(request.language, services.catalogue)
        let zone = try await services.timeZone(preferring: request.timeZone.flatMap(TimeZone.init(identifier:)))
        var context = SaidContext(now: request.now ?? services.now, zone: zone, language: bot.saidLanguage)
        context.country = try await services.country()
        var turn = DialogTurn(
            bot, dialog: dialog, request: request, context: context, phrases: bot.phrases(in: services.catalogue))
        turn.openingHours = try await HoursText.read(for: bot, now: context.now, customerZone: zone, services)
        let understanding = try await BotUnderstanding(bot, runner: self, caller: caller, request: request)
        do {
            if let service = bot.service {
                try await conduct(&turn, by: service, understanding, in: zone, caller: caller)
            } else {
                try await turn.run(with: understanding)
            }
            return (turn, nil)
        } catch let failure as BotUnderstanding.EngineFailure {
            turn.fail()
            return (turn, failure.detail)
        }
    }

    /// Returns the intent that a bot recognizes in a message; nil also if its engine fails.
    package func intent(
        of text: String, language: String? = nil, by id: String, division: String?,
        notAfter limit: ContinuousClock.Instant
    ) async throws -> String? {
        guard let original = try await bots.document(id, usableIn: division) else { return nil }
        let bot = original.serving(language, services.catalogue)
        let masked = SpokenMasking.masked(
            Words.cleaned(text, limit: 2_000), formats: bot.sensitiveFormats)
        let context = SaidContext(now: services.now, zone: .gmt, language: .named(bot.language))
        let found = try? await BotUnderstanding(bot, runner: self, notAfter: limit).recognize(
            masked, for: bot, in: Dialog(bot: id), context)
        guard let found, !found.isDoubtful else { return nil }
        return found.guess.flatMap { $0.confidence ?? 1 >= bot.threshold ? $0.intent : nil }
    }

    package func sensitiveFormats(of ids: Set<String>) async throws -> [String] {
        var formats: Set<String> = []
        for id in ids { formats.formUnion(try await bots.document(id)?.sensitiveFormats ?? []) }
        return formats.sorted()
    }

    /// Returns a bot's intents and outputs, for the checks of a flow.
    package func target(_ id: String, from division: String?) async throws -> FlowTarget? {
        guard let bot = try await bots.document(id, usableIn: division) else { return nil }
        var target = FlowTarget(division: bot.division)
        target.intents = bot.intentIDs
        target.isExternal = bot.recognition != .examples || bot.provider != nil
        target.outputs =
            BotCheck.reservedNames.map { .init($0, type: "string") }
            + bot.slots.map { .init($0.name, type: $0.kind.typeName, isSensitive: $0.sensitive) }
        return target
    }
}
