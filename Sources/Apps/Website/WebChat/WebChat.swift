import AppCore
import MessageStore
import Reporting

/// Live chat and web messaging through the widget.
package enum WebChat: ServiceLineSource {
    package static let name = "webChat"
    package static let storedData: [DataKind] = [
        .working.tables("web_sessions", "web_conversations", bound: "Until the widget's session expires")
    ]
    package static let permissions = [Permission.manageDeployments]
    package static let migrations = [
        """
        CREATE TABLE web_sessions (
            id text PRIMARY KEY,
            deployment text NOT NULL,
            mode text NOT NULL,
            visitor json NOT NULL,
            seen_at timestamptz NOT NULL,
            held_at timestamptz,
            expires_at timestamptz NOT NULL
        );
        CREATE TABLE web_conversations (
            id bigint GENERATED ALWAYS AS IDENTITY,
            session text NOT NULL REFERENCES web_sessions ON DELETE CASCADE,
            conversation text NOT NULL,
            PRIMARY KEY (session, conversation)
        );
        """,
        "CREATE INDEX web_conversations_by_conversation ON web_conversations (conversation)",
        "ALTER TABLE web_conversations ADD COLUMN service_line text",
    ]

    /// The channel's name at the cluster. Conversation and thread ids derive from it, so it never changes.
    static let channel = "web"

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RollbackRepair.Type).self, by: Self.self)
        declarations.provide((any ServiceLineSource.Type).self, by: Self.self)
    }

    package static func serviceLines(of ids: [String], _ services: Services) async throws -> [String: String] {
        try await VisitorSessions(services).serviceLines(of: ids)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { WebChatData(services: services) }

    package static func install(in registry: inout Registry, _ services: Services) {
        let deployments = ConfigurationStore<WebDeployment>(services)
        let sessions = VisitorSessions(services)
        let access = ChatAccess(services, deployments: deployments)
        let thread = VisitorThread(services, sessions: sessions)
        let presence = VisitorPresence(services, sessions: sessions)
        let socket = WidgetSocket(services: services, access: access, thread: thread, presence: presence)
        let direct = DirectChat(messages: DirectMessages(channel: channel, services), cluster: thread.cluster)
        let timeouts = ChatTimeoutJob(
            services: services, deployments: deployments, sessions: sessions, thread: thread, presence: presence)
        registry.add(deployments)
        registry.routes += WidgetRoutes(access: access, direct: direct, sessions: sessions, thread: thread).routes
        registry.sockets.append(SocketRoute("/widget/events", frames: WidgetSocket.frames, handler: socket.serve))
        registry.jobs += [timeouts.kind, sessions.expiryJob]
        registry.backgroundTasks += [access.standby.run, direct.messages.rebuildRows]
        registry.essentialTasks.append(presence.run)
    }
}

extension Permission {
    static let manageDeployments = Permission("deployments.manage", roles: [.admin])
}
