import AppCore
import Desktop
import JSONDocuments
import Languages
import Localization
import MessageStore
import Tables
import TandemSDK

/// Drafts, rewrites and translations for the agent who handles a conversation. None of them sends a message.
struct WritingRoutes: Sendable {
    private struct DraftRequest: APIModel {
        static let schemaName = "ReplyDraftRequest"
        static let rules = [
            "notes": FieldRule(.text(1...Rewriter.textLimit), note: "What the agent wants to say."),
            "language": FieldRule(Rewriter.language, note: "A BCP 47 tag. Default: the customer's."),
        ]
        let notes: String?
        let language: String?

        func problems() -> [FieldProblem] { Rewriter.problems(ofLanguage: language) }
    }

    private struct RewriteRequest: APIModel {
        static let rules = ["text": FieldRule(.text(1...Rewriter.textLimit))]
        let text: String
        let change: Rewriter.Change
    }

    private struct ReplyTranslationRequest: APIModel {
        static let rules = [
            "text": FieldRule(.text(1...Rewriter.textLimit)),
            "language": FieldRule(Rewriter.language, note: "A BCP 47 tag. Default: the customer's."),
        ]
        let text: String
        let language: String?

        func problems() -> [FieldProblem] { Rewriter.problems(ofLanguage: language) }
    }

    private struct MessageTranslationRequest: APIModel {
        static let rules = [
            "messages": FieldRule(.integer(1...1_000_000_000), note: "Their numbers.", count: 1...20, unique: ""),
            "language": FieldRule(Rewriter.language, note: "A BCP 47 tag."),
        ]
        let messages: [Int]
        let language: String

        func problems() -> [FieldProblem] { Rewriter.problems(ofLanguage: language) }
    }

    private struct CopilotTextUse: APIModel {
        static let rules = ["used": FieldRule(note: "True when it is put into the reply, false after an undo.")]
        let used: Bool
    }

    /// A request that the copilot allows, and that is counted.
    private struct Request {
        let id: String
        let turn: AgentTurn
        let copilot: Copilot
        let model: WritingModel
        let store: WritingStore
        let agentName: String

        var rewriter: Rewriter { Rewriter(copilot: copilot, model: model) }

        func finish(_ written: CopilotText) async throws -> CopilotText {
            var result = written
            result.id = id
            result.fillPlaceholders(where: Placeholders.isAgentName, with: agentName)
            if result.hasPlaceholder(where: Placeholders.isCustomerName) {
                let name = await customerName().map { PersonName($0).full }
                result.fillPlaceholders(where: Placeholders.isCustomerName, with: name)
            }
            try await store.finish(id, origin: result.origin, hasWarnings: !result.warnings.isEmpty)
            return result
        }

        /// A visitor is addressed by the name that they gave. The record's name needs a proof.
        private func customerName() async -> String? {
            if let given = turn.conversation.attributes["visitorName"]?.nonBlank { return given }
            guard let id = turn.conversation.customerId, turn.conversation.mayAddressByRecord else {
                return nil
            }
            return try? await turn.cluster.customerRecords([id]).first?.name
        }
    }

    let sources: AssistSources

    var routes: [Route] {
        let path = "/conversations/{id}"
        let agent = Access<ConversationReader>.conversation(.useDesktop)
        return [
            Route(.post, "\(path)/reply-draft", "Draft a reply, with its sources", access: agent) {
                (call, reader, input: DraftRequest) in
                let request = try await begin(.draft, call, reader)
                let drafter = ReplyDrafter(
                    sources: sources, copilot: request.copilot, model: request.model,
                    customerLanguage: try await call.services.language(of: request.turn.conversation)?.text)
                let messages = try await call.services.sharedWithCustomer(
                    request.turn.messages().items, in: request.turn.conversation)
                return try await request.finish(
                    drafter.draft(
                        after: messages, notes: input.notes?.nonBlank, language: input.language))
            },
            Route(.post, "\(path)/rewrite", "Rewrite your text", access: agent) {
                (call, reader, input: RewriteRequest) in
                let request = try await begin(.rewrite, call, reader)
                return try await request.finish(request.rewriter.rewrite(input.text, input.change))
            },
            Route(.post, "\(path)/reply-translation", "Translate your text for the customer", access: agent) {
                (call, reader, input: ReplyTranslationRequest) in
                let request = try await begin(.replyTranslation, call, reader)
                let messages = input.language == nil ? try await request.turn.messages().items : []
                return try await request.finish(
                    request.rewriter.translate(reply: input.text, to: input.language, after: messages))
            },
            Route(
                .post, "\(path)/message-translations", "Translate messages for you", access: agent, handler: translate),
            Route(.patch, "\(path)/copilot-texts/{text}", "Record that you used a copilot's text", access: agent) {
                (call, reader, input: CopilotTextUse) in
                try await WritingStore(services: call.services, turn: AgentTurn(reader, call))
                    .setUsed(input.used, of: call["text"])
                return NoContent()
            },
        ]
    }

    @Sendable private func translate(
        _ call: Call, _ reader: ConversationReader, _ input: MessageTranslationRequest
    ) async throws -> MessageTranslations {
        let request = try await begin(.messageTranslation, call, reader)
        let turn = request.turn
        let first = input.messages.min() ?? 1
        let messages = try await turn.conversation.messages(after: first - 1, by: turn.cluster, call.services).items
            .filter { input.messages.contains($0.number) && !$0.text.isEmpty }
        let result =
            messages.isEmpty
            ? MessageTranslations(notice: "None of these messages has a text.")
            : await request.rewriter.translate(messages, to: input.language)
        try await request.store.finish(
            request.id, origin: result.items.isEmpty ? nil : .model,
            hasWarnings: result.items.contains { !$0.warnings.isEmpty })
        return result
    }

    private func begin(_ kind: CopilotText.Kind, _ call: Call, _ reader: ConversationReader) async throws -> Request {
        let turn = try await AgentTurn(reader, call)
        guard turn.segment.state != "completed", !turn.conversation.isErased else {
            throw Problem.conflict("Your part in the conversation has ended.")
        }
        guard let own = try await sources.copilot(of: turn.segment.queue), own.copilot.writing else {
            throw Problem.conflict("The queue has no copilot that writes and translates.")
        }
        let store = WritingStore(services: call.services, turn: turn)
        let model = try await WritingModel(of: own.copilot, sources)
        let id = try await store.begin(kind, of: own.id)
        return Request(
            id: id, turn: turn, copilot: own.copilot, model: model, store: store, agentName: reader.user.name)
    }
}

extension Conversation {
    /// Whether the person is proved, or is the one whom the centre has chosen to write to.
    fileprivate var mayAddressByRecord: Bool { customerProved == true || customerBasis == .contactedAddress }
}
