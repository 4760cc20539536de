import AppCore
import Desktop
import TandemSDK

/// The labels of one conversation.
enum LabelRoutes {
    private static let path = "/conversations/{id}/labels"

    static let routes = [
        Route(.get, path, "List a conversation's labels", access: .conversation(nil)) { call, reader in
            ItemList(try await ConversationLabels(call.services).labels(of: reader.conversation))
        },
        Route(.post, path, "Add and remove labels", access: .conversation(.applyLabels), handler: change),
    ]

    @Sendable private static func change(
        _ call: Call, _ reader: ConversationReader, _ change: LabelChange
    ) async throws -> ItemList<ConversationLabel> {
        let conversation = try await call.services.cluster.client(for: reader.user).conversation(reader.conversation)
        return ItemList(try await ConversationLabels(call.services).change(change, on: conversation))
    }
}
