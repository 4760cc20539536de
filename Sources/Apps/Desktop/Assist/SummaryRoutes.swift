import AppCore
import Bots
import Desktop
import JSONDocuments
import LanguageModels
import TandemSDK
import TextAnalysis

/// The summaries of a conversation: those of its bots, and those for its agents' wrap-ups.
struct SummaryRoutes: Sendable {

    private struct ConversationSummaries: APIModel {
        let botSessions: [BotSession]
        let summaries: [SegmentSummary]
    }

    private struct WrapUpProposal: APIModel {
        static let rules = [
            "summary": FieldRule(note: "Absent if the queue's copilot writes none."),
            "codes": FieldRule(note: "Up to three of the queue's wrap-up codes, the likeliest first."),
        ]
        var summary: SegmentSummary?
        var codes: [String] = []
    }

    private struct SummaryEdit: APIModel {
        static let rules = [
            "text": FieldRule(.text(0...4_000)), "reason": FieldRule(.text(0...500)),
            "resolution": FieldRule(.text(0...500)),
        ]
        let text: String
        let reason: String
        let resolution: String
    }

    let sources: AssistSources

    private var store: SummaryStore { SummaryStore(services: sources.services) }

    var routes: [Route] {
        let path = "/conversations/{id}"
        let agent = Access<ConversationReader>.conversation(.useDesktop)
        return [
            Route(
                .get, "\(path)/summaries", "Read the bots' sessions and the agents' summaries",
                access: .conversation(nil), handler: list),
            Route(
                .post, "\(path)/wrap-up-proposal", "Write your summary once, and predict wrap-up codes", access: agent,
                query: AgentTurn.query, handler: propose),
            Route(
                .put, "\(path)/summary", "Edit your summary", access: agent, query: AgentTurn.query,
                input: .json(SummaryEdit.schema), handler: edit),
        ]
    }

    @Sendable private func list(_ call: Call, _ reader: ConversationReader) async throws -> ConversationSummaries {
        let summaries = try await store.summaries(of: reader.conversation)
        return ConversationSummaries(
            botSessions: try await sources.bots.sessions.sessions(of: reader.conversation), summaries: summaries)
    }

    @Sendable private func propose(_ call: Call, _ reader: ConversationReader) async throws -> WrapUpProposal {
        let turn = try await AgentTurn(reader, call)
        guard turn.segment.state != "connected" else {
            throw Problem.conflict("Your part in the conversation has not ended yet.")
        }
        let allowed = try await turn.cluster.wrapUpChoices(inConversation: reader.conversation)
        let codes = Dictionary(allowed.items.map { ($0.id, $0.name) }) { first, _ in first }
        var wrapUp = try await store.wrapUp(of: turn.segment.id)
        if wrapUp == nil, !turn.conversation.isErased, let own = try await sources.copilot(of: turn.segment.queue),
            own.copilot.summary || own.copilot.predictCodes
        {
            wrapUp = try await write(turn, of: own, codes: codes)
            call.services.hub.publish(BotSession.signal(for: reader.conversation))
        }
        guard let wrapUp else { return WrapUpProposal() }
        return WrapUpProposal(
            summary: wrapUp.summary,
            codes: wrapUp.predictedCodes.filter { codes[$0] != nil })
    }

    private func write(
        _ turn: AgentTurn, of own: (id: String, copilot: Copilot), codes: [String: String]
    ) async throws -> SummaryStore.WrapUp {
        let services = sources.services
        let copilot = own.copilot
        let writer = SummaryWriter(try await turn.messages(), responder: "agent", name: "Agent")
        let provider = try await sources.knowledge.providers.document(copilot.provider, usableIn: copilot.division)
        let written = await writer.write(with: provider.map { ModelClient($0, services) }, codes: codes)
        var predicted: [String] = []
        if copilot.predictCodes {
            predicted = try await CodeHistory(sources: sources).predict(
                from: writer, in: turn.segment.queue, among: Set(codes.keys), suggested: written.code)
        }
        let summary = copilot.summary ? written.summary : Summary(text: "", reason: "", resolution: "")
        return try await store.insert(
            summary, isFromModel: written.isFromModel, predicted: predicted, for: turn, of: own)
    }

    @Sendable private func edit(_ call: Call, _ reader: ConversationReader) async throws -> SegmentSummary {
        let edit = try await SummaryEdit(json: call.json())
        let turn = try await AgentTurn(reader, call)
        let masked = Summary(
            text: Masking.masked(edit.text), reason: Masking.masked(edit.reason),
            resolution: Masking.masked(edit.resolution))
        guard let summary = try await store.edit(segment: turn.segment.id, to: masked) else {
            throw Problem.notFound("summary of yours in this conversation")
        }
        call.services.hub.publish(BotSession.signal(for: reader.conversation))
        return summary
    }
}
