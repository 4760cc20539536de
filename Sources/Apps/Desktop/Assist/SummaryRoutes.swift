import AppCore
import Bots
import Database
import Desktop
import Foundation
import JSONDocuments
import LanguageModels
import TandemSDK
import TextAnalysis

/// The summaries of a conversation: those of its bots, and those for its agents' wrap-ups.
struct SummaryRoutes: Sendable {
    private struct SegmentSummary: APIModel {
        static let rules = ["isEdited": FieldRule(note: "Whether the agent changed it.")]
        let segment: String
        let agent: String
        let text: String
        let reason: String
        let resolution: String
        let isFromModel: Bool
        let isEdited: Bool
        let createdAt: Date

        init(_ row: Row) throws {
            segment = try row.get("segment")
            agent = try row.get("agent")
            createdAt = try row.get("started_at")
            text = try row.get("text")
            reason = try row.get("reason")
            resolution = try row.get("resolution")
            isFromModel = try row.get("is_from_model")
            isEdited = try row.get("is_edited")
        }
    }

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

    private struct CodeChoices: Decodable {
        struct Code: Decodable { let id, name: String }
        let items: [Code]
    }

    let sources: AssistSources

    var routes: [Route] {
        let (path, agent) = ("/conversations/{id}", Access<ConversationReader>.conversation(.useDesktop))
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
        let rows = try await call.services.database.query(
            "SELECT * FROM assist_summaries WHERE conversation = \(reader.conversation) AND has_text ORDER BY id DESC LIMIT 100"
        )
        return ConversationSummaries(
            botSessions: try await sources.bots.sessions.sessions(of: reader.conversation),
            summaries: try rows.reversed().map(SegmentSummary.init))
    }

    @Sendable private func propose(_ call: Call, _ reader: ConversationReader) async throws -> WrapUpProposal {
        let (turn, database) = (try await AgentTurn(reader, call), call.services.database)
        guard turn.segment.state != "connected" else {
            throw Problem.conflict("Your part in the conversation has not ended yet.")
        }
        let allowed: CodeChoices = try await turn.cluster.get(["conversations", reader.conversation, "wrap-up-codes"])
        let codes = Dictionary(allowed.items.map { ($0.id, $0.name) }) { first, _ in first }
        var row = try await database.query("SELECT * FROM assist_summaries WHERE segment = \(turn.segment.id)").first
        if row == nil, !turn.conversation.isErased, let own = try await sources.copilot(of: turn.segment.queue),
            own.copilot.summary || own.copilot.predictCodes
        {
            row = try await write(turn, of: own, codes: codes)
            call.services.hub.publish(BotSession.signal(for: reader.conversation))
        }
        guard let row else { return WrapUpProposal() }
        return WrapUpProposal(
            summary: try row.get("has_text") ? SegmentSummary(row) : nil,
            codes: try row.json("predicted", as: [String].self).filter { codes[$0] != nil })
    }

    private func write(
        _ turn: AgentTurn, of own: (id: String, copilot: Copilot), codes: [String: String]
    ) async throws -> Row {
        let (services, copilot) = (sources.services, own.copilot)
        let writer = SummaryWriter(try await turn.messages(), responder: "agent", name: "Agent")
        let provider = try await sources.knowledge.providers.document(copilot.provider, usableIn: copilot.division)
        let written = await writer.write(with: provider.map { ModelClient($0, services) }, codes: codes)
        var predicted: [String] = []
        if copilot.predictCodes {
            predicted = try await CodeHistory(sources: sources).predict(
                from: writer, in: turn.segment.queue, among: Set(codes.keys), suggested: written.code)
        }
        let summary = copilot.summary ? written.summary : Summary(text: "", reason: "", resolution: "")
        return try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(turn.conversation.id, in: transaction)
            return try await transaction.query(
                """
                INSERT INTO assist_summaries (conversation, segment, agent, copilot, division, has_text, text, reason, resolution,
                    is_from_model, predicted, started_at)
                VALUES (\(turn.conversation.id), \(turn.segment.id), \(turn.segment.agent), \(own.id), \(turn.conversation.division),
                    \(copilot.summary), \(summary.text), \(summary.reason), \(summary.resolution), \(written.isFromModel),
                    \(JSONValue.list(predicted.map(JSONValue.text)).encodedText), \(services.now))
                ON CONFLICT (segment) DO UPDATE SET segment = excluded.segment RETURNING *
                """)[0]
        }
    }

    @Sendable private func edit(_ call: Call, _ reader: ConversationReader) async throws -> SegmentSummary {
        let edit = try await SummaryEdit(json: call.json())
        let turn = try await AgentTurn(reader, call)
        let texts: SQL =
            "(\(Masking.masked(edit.text)), \(Masking.masked(edit.reason)), \(Masking.masked(edit.resolution)))"
        let rows = try await call.services.database.query(
            """
            UPDATE assist_summaries SET is_edited = is_edited OR (text, reason, resolution) <> \(sql: texts), (text, reason, resolution) = \(sql: texts)
            WHERE segment = \(turn.segment.id) AND has_text RETURNING *
            """)
        guard let row = rows.first else { throw Problem.notFound("summary of yours in this conversation") }
        call.services.hub.publish(BotSession.signal(for: reader.conversation))
        return try SegmentSummary(row)
    }
}
