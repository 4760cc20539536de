import AppCore
import DataActions
import Desktop
import JSONDocuments
import Languages
import Localization
import TandemSDK

/// The script and screen pop of a conversation, for its agents.
struct GuidanceRoutes: Sendable {
    private struct Guidance: APIModel {
        static let rules = [
            "language": FieldRule(
                note: "The attribute language, or the customer's choice since an agent has connected.")
        ]
        var language: String?
        var script: ScriptView?
        var warning: String?
        var recordId: String?
        var recordType: String?
        var recordUrl: String?
        var openOnAccept = false
        var details: [ScreenPopDetail] = []
        var matches: [ContactMatch] = []
    }

    private struct ContactChoice: APIModel {
        static let rules = [
            "contact": FieldRule(note: "The id of one of the matches. Leave it out to undo the choice.")
        ]
        let contact: String?
    }

    private struct ParticipantData: APIModel {
        static let rules = ["fields": FieldRule(note: "The values that agents entered in scripts.")]
        let attributes: [String: String]
        let fields: [String: String]
    }

    let services: Services
    let scripts: ConfigurationStore<AgentScript>
    let pops: ConfigurationStore<ScreenPop>
    let actions: DataActionRunner

    private var states: ScriptStates { ScriptStates(services: services) }
    private var payments: ScriptPaymentActions { ScriptPaymentActions(services: services) }

    var routes: [Route] {
        let path = "/conversations/{id}"
        let agent = Access<ConversationReader>.conversation(.useDesktop)
        return [
            Route(.get, "\(path)/guidance", "Read a conversation's script page and screen pop", access: agent) {
                _, reader in
                try await load(conversation(reader), for: reader.user).guidance
            },
            Route(
                .post, "\(path)/script", "Enter values in the script, or press a button", access: agent, handler: step),
            Route(.put, "\(path)/contact", "Choose among the matching CRM contacts", access: agent, handler: choose),
            Route(
                .get, "\(path)/participant-data", "Read a conversation's attributes and script values",
                access: .conversation(nil),
                handler: participantData),
        ]
    }

    private func conversation(_ reader: ConversationReader) async throws -> Conversation {
        try await services.cluster.client(for: reader.user).conversation(reader.conversation)
    }

    private func handledConversation(_ reader: ConversationReader) async throws -> Conversation {
        let conversation = try await conversation(reader)
        try conversation.requireHandled(by: reader.user.id)
        return conversation
    }

    private func load(
        _ conversation: Conversation, for user: Principal
    ) async throws -> (guidance: Guidance, run: ScriptRun?) {
        guard !conversation.isErased else { return (Guidance(), nil) }
        let database = services.database
        let state = try await states.read(conversation.id, in: database)
        let all = try await self.attributes(of: conversation, state)
        let attributes = ContactMatch.resolve(all, choice: state.contact)
        var guidance = Guidance(
            language: attributes[LanguageTag.attribute],
            recordId: attributes[ContactMatch.idAttribute], recordType: attributes[ContactMatch.typeAttribute],
            matches: ContactMatch.choices(in: all))
        let named = attributes["script"]
        let ofQueue = try await QueueAssignments.script.document(of: conversation.queue, in: database)
        var chosen: (id: String, script: AgentScript)?
        let launched = state.launchedIn == conversation.queue ? state.script : nil
        for case let id? in [launched, named, ofQueue, state.script] where chosen == nil && id.isIdentifier {
            guard let script = try await scripts.document(id) else { continue }
            if id == ofQueue || script.division == nil || script.division == conversation.division {
                chosen = (id, script)
            }
        }
        if let named, named != chosen?.id, launched == nil {
            guidance.warning = "The script '\(named.prefix(64))' does not exist in this division."
        }
        let pop = try await screenPop(of: conversation)
        guard chosen != nil || pop != nil else { return (guidance, nil) }

        func scope(withRecord: Bool) async throws -> GuidanceScope {
            try await self.scope(of: conversation, withRecord: withRecord, for: user).setting(
                "attributes", to: GuidanceScope.object(attributes))
        }
        // A screen pop shows the agent a claimed record, but a script would say it and write to it.
        let isClaim = conversation.customerUnverified == true
        var known = try await scope(withRecord: !isClaim || pop != nil)
        if let pop {
            guidance.recordUrl = pop.url.flatMap(known.url)
            guidance.details = pop.details(known)
            guidance.openOnAccept = pop.openOnAccept
        }
        guard let chosen else { return (guidance, nil) }
        if isClaim, pop != nil { known = try await scope(withRecord: false) }
        let stored = ScriptRun(
            id: chosen.id, script: chosen.script, conversation: known, agent: user.id, now: services.now, state: state)
        let run = try await payments.refresh(stored, in: conversation.id)
        guidance.script = ScriptView(run)
        return (guidance, run)
    }

    private func attributes(of conversation: Conversation, _ state: ScriptState) async throws -> [String: String] {
        var all = state.attributes(of: conversation)
        all[LanguageTag.attribute] = try await services.attributes(of: conversation)[LanguageTag.attribute]
        return all
    }

    /// A transfer to a queue without a screen pop keeps that of an earlier queue.
    private func screenPop(of conversation: Conversation) async throws -> ScreenPop? {
        var seen: Set<String> = []
        for queue in [conversation.queue] + conversation.segments.reversed().map(\.queue)
        where seen.insert(queue).inserted {
            if let id = try await QueueAssignments.screenPop.document(of: queue, in: services.database) {
                return try await pops.document(id)
            }
        }
        return nil
    }

    /// - Parameter withRecord: false gives `customer` only what the person gave.
    private func scope(
        of conversation: Conversation, withRecord: Bool, for user: Principal
    ) async throws -> GuidanceScope {
        let cluster = services.cluster.client(for: user)
        let names = try await cluster.names(inConversation: conversation.id)
        var profile: Customer?
        if withRecord, conversation.customerId != nil {
            // Absent if the customer is being erased, or is unverified and belongs to another division.
            profile = try await cluster.ifPresent { try await $0.customer(ofConversation: conversation.id) }
        }
        let name = profile?.name ?? conversation.attributes["visitorName"]
        let given = withRecord ? nil : conversation.customer
        return GuidanceScope(
            conversation: [
                "id": conversation.id, "mediaType": conversation.mediaType, "direction": conversation.direction,
            ],
            queue: ["id": conversation.queue, "name": names.queues[conversation.queue]],
            customer: [
                "id": withRecord ? conversation.customerId : nil, "name": name, "segment": profile?.segment,
                "email": profile?.emails?.first ?? given?["email"],
                "phone": profile?.phones?.first ?? given?["phone"],
            ], agent: user, now: services.now)
    }

    @Sendable private func step(_: Call, _ reader: ConversationReader, _ step: ScriptStep) async throws -> ScriptView {
        guard var run = try await load(handledConversation(reader), for: reader.user).run else {
            throw Problem.notFound("script for this conversation")
        }
        var contract: DataActionContract?
        if let action = run.script.action(of: step.button) {
            contract = try await actions.contract(of: action, from: run.script.division)
        }
        let terms = step.button == nil ? [:] : try await payments.terms(of: run.script, in: run.script.division)
        var effect: ScriptRun.Effect?
        try await states.update(reader.conversation) { state in
            run.state = state
            effect = try run.apply(step, contract: contract, terms: terms)
            state = run.state
        }
        // A task of its own records the result even if the agent's connection closes.
        return try await Task { [run, effect, id = reader.conversation] in
            switch effect {
            case .call(let pending): try await call(pending, of: run, in: id)
            case .payment(let pending): ScriptView(try await payments.start(pending, of: run, in: id))
            case .quote(let quote): ScriptView(run, quote: quote)
            case nil: ScriptView(run)
            }
        }.value
    }

    private func call(
        _ pending: ScriptRun.PendingCall, of run: ScriptRun, in conversation: String
    ) async throws -> ScriptView {
        let result = try await actions.run(pending.call.action, from: run.script.division, inputs: pending.inputs)
        var run = run
        try await states.update(conversation) { state in
            run.state = state
            switch result {
            case .success(let outputs): run.finish(pending, outputs: outputs)
            case .failure(let failure): run.finish(pending, failure: failure.message, mayHaveRun: failure.mayHaveRun)
            }
            state = run.state
        }
        return ScriptView(run)
    }

    @Sendable private func choose(
        _: Call, _ reader: ConversationReader, _ choice: ContactChoice
    ) async throws -> Guidance {
        let conversation = try await handledConversation(reader)
        let attributes = try await states.read(conversation.id, in: services.database).attributes(of: conversation)
        if let id = choice.contact, !ContactMatch.choices(in: attributes).contains(where: { $0.id == id }) {
            throw Problem.invalid("/contact", "is not one of the matching contacts")
        }
        try await states.update(conversation.id) { $0.contact = choice.contact }
        return try await load(conversation, for: reader.user).guidance
    }

    @Sendable private func participantData(_: Call, _ reader: ConversationReader) async throws -> ParticipantData {
        let state = try await states.read(reader.conversation, in: services.database)
        let attributes = ContactMatch.resolve(
            try await self.attributes(of: conversation(reader), state), choice: state.contact)
        return ParticipantData(attributes: attributes, fields: state.fields.filter { !$0.value.isEmpty })
    }
}
