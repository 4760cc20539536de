import AppCore
import Database
import MessageStore

/// The agent desktop's event connection, notes, read marks, files and standard responses.
package enum Desktop: Feature {
    package static let name = "desktop"
    package static let storedData: [DataKind] = [.withConversation("notes", "conversation_shares")]
    package static let permissions: [Permission] = [.useDesktop, .useNotes, .readResponses, .manageResponses]
    package static let migrations = [
        """
        CREATE TABLE notes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            conversation text NOT NULL,
            author text NOT NULL,
            author_name text NOT NULL,
            client_id text NOT NULL,
            kind text NOT NULL,
            text text NOT NULL,
            time timestamptz NOT NULL,
            UNIQUE (conversation, author, client_id)
        );
        """,
        ConversationShares.migration,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any ConversationShareSource.Type).self, by: ConversationShares.self)
        declarations.provide((any ConversationTextSource.Type).self, by: Self.self)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await ConversationShares.remove(user: id, in: transaction)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { DesktopData() }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.add(ConfigurationStore<StandardResponse>(services))
        registry.routes += NoteRoutes.routes + ShareRoutes.routes + ConversationRoutes().routes
        registry.routes.append(OverviewRoute(services).route)
        let workbins = WorkbinWatchers(services)
        registry.backgroundTasks.append(workbins.run)
        registry.sockets.append(
            SocketRoute("/session/events", frames: TabFrame.schemas) { call, socket in
                try await TabConnection.serve(call, socket, workbins)
            })
    }
}

extension Permission {
    package static let useNotes = Permission(
        "conversations.notes", roles: [.admin, .supervisor, .agent], isEmbeddable: true)
    static let readResponses = Permission(
        "responses.read", roles: [.admin, .supervisor, .agent, .rulesAuthor], isEmbeddable: true)
    static let manageResponses = Permission("responses.manage", roles: [.admin, .supervisor])
}
