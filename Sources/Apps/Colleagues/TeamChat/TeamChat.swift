import AppCore
import CustomerSearch
import Database

/// Chat, video and screen sharing between users.
package enum TeamChat: Feature {
    package static let name = "teamChat"
    package static let permissions = [Permission.useTeamChat]
    package static let fileTables = ["team_files"]
    package static let transientTables = ["team_meeting_peers", "team_meeting_signals"]
    package static let migrations = [
        """
        CREATE TABLE team_chats (
            id text PRIMARY KEY, name text, pair text UNIQUE, last_message bigint NOT NULL, updated timestamptz NOT NULL
        );
        CREATE TABLE team_members (
            chat text REFERENCES team_chats ON DELETE CASCADE, user_id text, read bigint NOT NULL, PRIMARY KEY (chat, user_id)
        );
        CREATE INDEX ON team_members (user_id);
        CREATE TABLE team_messages (
            chat text REFERENCES team_chats ON DELETE CASCADE, number bigint, kind text NOT NULL, author text,
            author_name text NOT NULL, client_id text, text text NOT NULL, conversation text, time timestamptz NOT NULL,
            edited_at timestamptz, PRIMARY KEY (chat, number), UNIQUE (chat, author, client_id)
        );
        CREATE INDEX ON team_messages (conversation) WHERE conversation IS NOT NULL;
        CREATE TABLE team_files (
            id text PRIMARY KEY, chat text NOT NULL, message bigint, owner text NOT NULL, name text NOT NULL,
            content_type text NOT NULL, size bigint NOT NULL
        );
        CREATE INDEX ON team_files (chat, message);
        CREATE TABLE team_meeting_peers (
            id text PRIMARY KEY, chat text NOT NULL REFERENCES team_chats ON DELETE CASCADE, user_id text NOT NULL,
            name text NOT NULL, joined_at timestamptz NOT NULL, seen_at timestamptz NOT NULL
        );
        CREATE INDEX ON team_meeting_peers (chat);
        CREATE TABLE team_meeting_signals (
            number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, sender text NOT NULL, content text NOT NULL,
            recipient text NOT NULL REFERENCES team_meeting_peers ON DELETE CASCADE
        );
        CREATE INDEX ON team_meeting_signals (recipient);
        """
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
        declarations.provide((any MentionSource.Type).self, by: TeamMessageMentions.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { LinkedMessages(services: services) }

    /// The user's messages stay for the others, under the user's name.
    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await TeamMessageStore(services: services).removeAuthor(id, in: transaction)
        try await ChatStore(services: services).removeUser(id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let files = ChatFiles(services: services)
        registry.routes +=
            ChatRoutes(services: services).routes + MessageRoutes(services: services).routes
            + FileRoutes(files: files).routes
            + MeetingRoutes(services).routes
        registry.jobs.append(files.discardJob)
    }
}

extension Permission {
    static let useTeamChat = Permission(
        "teamChat.use", roles: [.admin, .supervisor, .agent], extraRoles: [.businessUser], isEmbeddable: true)
}

/// The messages that link to a customer's conversation, or were erased as mentions.
private struct LinkedMessages: PersonalData {
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT DISTINCT conversation FROM team_messages WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await TeamMessageStore(services: services).delete(linkedTo: conversations, in: transaction)
    }

    func eraseItemsFromRestored(in transaction: Transaction) async throws {
        let erased = try await TeamMessageMentions(services: services).erased.erasedSinceBackup(in: transaction)
        try await TeamMessageStore(services: services).delete(where: erased, in: transaction)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "teamMessages": """
            SELECT json_build_object('conversation', conversation, 'time', time, 'text', text) AS item
            FROM team_messages
            WHERE conversation = ANY(\(conversations)) ORDER BY time LIMIT \(limit)
            """
        ]
    }
}
