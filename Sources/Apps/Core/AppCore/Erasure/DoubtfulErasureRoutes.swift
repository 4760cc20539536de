import Foundation
import JSONDocuments

/// The routes by which an officer settles ``DoubtfulErasures``.
struct DoubtfulErasureRoutes: Sendable {
    private struct ErasureSettlementInput: APIModel {
        enum Action: String, Choice {
            case erase, keep
        }

        static let rules = [
            "conversations": FieldRule(.text(1...200), count: 1...100),
            "erasedAt": FieldRule(note: "Required to erase. What arrived later under the addresses stays."),
        ]

        let conversations: [String]
        let action: Action
        let erasedAt: Date?
    }

    private struct ErasureSettlement: APIModel {
        static let rules = ["settled": FieldRule(note: "Those of the conversations that were still in doubt.")]

        let settled: [String]
    }

    private static let path = "/doubtful-erasures"

    let erasure: ErasureConsumer

    var routes: [Route] {
        let access = Access.permission(.exportCustomers)
        return [
            Route(
                .get, Self.path, "List the data that a missed erasure may cover", access: access, query: Route.paging,
                handler: list),
            Route(.post, "\(Self.path)/settle", "Erase or keep doubtful data", access: access, handler: settle),
        ]
    }

    @Sendable private func list(
        _ call: Call, _ user: Principal
    ) async throws -> ItemList<DoubtfulErasures.DoubtfulErasure> {
        try Self.requireAllDivisions(user)
        let items = try await erasure.doubts.page(
            after: call.query["cursor"] ?? "", limit: call.limit + 1, in: call.services.database)
        return ItemList(items, limit: call.limit, cursor: \.conversation)
    }

    @Sendable private func settle(
        _ call: Call, _ user: Principal, _ input: ErasureSettlementInput
    ) async throws -> ErasureSettlement {
        try Self.requireAllDivisions(user)
        guard (input.action == .erase) == (input.erasedAt != nil) else {
            throw Problem.invalid("/erasedAt", "is required to erase, and not allowed to keep")
        }
        var settled: [String] = []
        for id in input.conversations where try await erasure.settle(id, erasedAt: input.erasedAt, by: user) {
            settled.append(id)
        }
        return ErasureSettlement(settled: settled)
    }

    private static func requireAllDivisions(_ user: Principal) throws {
        guard user.seesAllDivisions else { throw Problem.forbidden("This needs access to all divisions.") }
    }
}
