import AppCore
import Desktop
import Foundation
import JSONDocuments
import MessageStore
import Payments

/// The records and transcripts of calls, and the report on authentication.
enum CallLogRoutes {
    private struct ConversationCalls: APIModel {
        let calls: [CallRecord]
        let payments: [Payment]
    }

    private struct SpokenMessage: APIModel {
        static let rules = ["from": FieldRule(.choice(["customer", "agent"]))]
        let number: Int
        let time: Date
        let from: String
        let agent: String?
        let text: String
    }

    static var routes: [Route] {
        [
            Route(
                .get, "/conversations/{id}/calls",
                "Read the participants, segments and payments of a conversation's calls",
                access: .conversation(nil), handler: calls),
            Route(
                .get, "/conversations/{id}/spoken-messages", "Read the transcript of a call with an agent",
                access: .conversation(nil),
                query: [.optional("after", .integer(0...1_000_000), "The number of the last known message.")],
                handler: transcript),
            Route(
                .get, "/authentication-statistics", "Count identified and verified callers by dialled number",
                access: .permission(.readCalls), query: QueryPeriod.fields, handler: statistics),
        ]
    }

    @Sendable private static func calls(_ call: Call, _ reader: ConversationReader) async throws -> ConversationCalls {
        var records = try await CallLog(services: call.services).records(of: reader.conversation)
        // An agent is not shown who has listened in.
        for index in records.indices where !reader.user.has(.readCalls) {
            records[index].participants.removeAll { $0.role == .supervisor }
        }
        return ConversationCalls(
            calls: records, payments: try await PaymentStore(call.services).payments(of: reader.conversation))
    }

    @Sendable private static func transcript(
        _ call: Call, _ reader: ConversationReader
    ) async throws -> ItemList<SpokenMessage> {
        let messages = try await SpokenMessages(call.services).messages(
            in: reader.conversation, after: call.query["after"].flatMap { Int($0) } ?? 0)
        return ItemList(
            messages.map {
                SpokenMessage(number: $0.number, time: $0.time, from: $0.from, agent: $0.agent, text: $0.text)
            })
    }

    @Sendable private static func statistics(
        _ call: Call, _ user: Principal
    ) async throws -> ItemList<AuthenticationStatistics> {
        ItemList(try await CallLog(services: call.services).authenticationStatistics(in: QueryPeriod(call), for: user))
    }
}
