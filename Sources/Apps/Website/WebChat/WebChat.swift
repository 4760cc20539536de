import AppCore
import Database
import FlowRuns
import Languages
import MessageStore
import Reporting
import TandemSDK

/// Live chat and web messaging through the widget.
package enum WebChat: ServiceLineSource, TimelineSource, RatingSource, AfterAgentChannel {
    package static let name = "webChat"
    package static let storedData: [DataKind] = [
        .working.tables(
            "web_sessions", "web_conversations", "web_confirmations", "web_devices", "web_confirmed_devices",
            bound: "Until the widget's session expires"),
        .withConversation("web_ratings"),
    ]
    package static let permissions = [Permission.manageDeployments]
    package static let transientTables = ["web_confirmed_devices"]
    package static let usageQueries = ["chat-ratings": "SELECT FROM web_ratings"]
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
        """
        ALTER TABLE web_sessions ADD COLUMN left_at timestamptz, ADD COLUMN subject text, ADD COLUMN external_id text,
            ADD COLUMN signed_at timestamptz, ADD COLUMN confirmed_email text, ADD COLUMN mail_stopped boolean;
        ALTER TABLE web_conversations ADD COLUMN mailed integer;
        CREATE TABLE web_confirmations (
            id text PRIMARY KEY,
            session text NOT NULL REFERENCES web_sessions ON DELETE CASCADE,
            address text NOT NULL,
            inbox text NOT NULL,
            requested_at timestamptz NOT NULL
        );
        CREATE INDEX ON web_confirmations (session);
        CREATE INDEX ON web_confirmations (inbox, requested_at);
        CREATE TABLE web_ratings (
            conversation text NOT NULL,
            segment text NOT NULL,
            division text NOT NULL,
            queue text NOT NULL,
            agent text NOT NULL,
            media text NOT NULL,
            score integer NOT NULL,
            comment text,
            began timestamptz NOT NULL,
            updated timestamptz NOT NULL,
            PRIMARY KEY (conversation, segment)
        );
        CREATE INDEX ON web_ratings (began);
        CREATE INDEX ON web_ratings USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        """,
        """
        CREATE INDEX CONCURRENTLY IF NOT EXISTS web_sessions_by_subject ON web_sessions (subject, signed_at)
        WHERE subject IS NOT NULL
        """,
        "ALTER TABLE web_ratings ADD COLUMN is_continued boolean",
        Takeovers.column, Takeovers.index,
        "ALTER TABLE web_conversations ADD COLUMN closed_ticket bigint",
        DeviceStore.schema, DeviceStore.confirmationsSchema,
        "ALTER TABLE web_conversations ADD COLUMN late_language text",
        "ALTER TABLE web_conversations ADD COLUMN late_skills text[]",
        "ALTER TABLE web_sessions ADD COLUMN unstaffed_at timestamptz",
    ]

    /// The channel's name at the cluster. Conversation and thread ids derive from it, so it never changes.
    static let channel = "web"

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RollbackRepair.Type).self, by: Self.self)
        declarations.provide((any ServiceLineSource.Type).self, by: Self.self)
        declarations.provide((any TimelineSource.Type).self, by: Self.self)
        declarations.provide((any RatingSource.Type).self, by: Self.self)
        declarations.provide((any LateLanguageSource.Type).self, by: Self.self)
        declarations.provide((any TransferPreparer.Type).self, by: Self.self)
        declarations.provide((any AfterAgentChannel.Type).self, by: Self.self)
        declarations.provide((any ChatContinuation.Type).self, by: MailedAnswers.self)
    }

    package static func timeline(of conversation: String, in transaction: Transaction) async throws -> [TimelineEntry] {
        try await RatingStore(database: transaction).ratings(of: conversation).map {
            TimelineEntry("rated", at: $0.time, "The visitor rated % \($0.score) of 5", agent: $0.agent)
        }
    }

    package static func ratings(
        matching query: RatingQuery, for user: Principal, _ services: Services
    ) async throws -> [ListedRating] {
        try await RatingStore(database: services.database).ratings(matching: query, for: user)
    }

    package static func canContinue(_ conversation: Conversation, _ services: Services) async throws -> Bool {
        try await VisitorSessions(services).hasVisitor(in: conversation)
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
        let direct = DirectChat(
            messages: DirectMessages(channel: channel, services), cluster: thread.cluster, services: services)
        let timeouts = ChatTimeoutJob(
            services: services, deployments: deployments, sessions: sessions, thread: thread, presence: presence)
        registry.add(deployments)
        registry.jobs.append(LanguageChoice(services).job)
        registry.routes +=
            WidgetRoutes(access: access, direct: direct, sessions: sessions, thread: thread, presence: presence).routes
        registry.sockets.append(SocketRoute("/widget/events", frames: WidgetSocket.frames, handler: socket.serve))
        let mail = VisitorMail(services, deployments: deployments, sessions: sessions)
        let unread = UnreadRepliesJob(mail: mail, thread: thread, presence: presence)
        registry.routes += VisitorMailRoutes(mail: mail, visitors: access.visitors).routes
        registry.routes += RatingRoutes(visitors: access.visitors, thread: thread).routes
        registry.routes += WidgetArticleRoutes(visitors: access.visitors, services).routes
        registry.routes.append(WebVisitor.route(mail, presence))
        registry.jobs += timeouts.kinds + [sessions.expiryJob, unread.kind, mail.confirmationJob]
        let apps = ConfigurationStore<MobileApp>(services)
        registry.add(apps)
        registry.routes += DeviceRoutes(apps: apps, visitors: access.visitors).routes
        registry.jobs.append(
            ReplyPushJob(services: services, apps: apps, deployments: deployments, thread: thread, presence: presence)
                .kind)
        registry.feedConsumers.append(WebChatConsumer(services: services))
        RatingReports.register()
        registry.backgroundTasks += [access.standby.run, access.takeovers.copy.run, direct.messages.rebuildRows]
        registry.essentialTasks.append(presence.run)
    }
}

extension Permission {
    static let manageDeployments = Permission("deployments.manage", roles: [.admin])
}
