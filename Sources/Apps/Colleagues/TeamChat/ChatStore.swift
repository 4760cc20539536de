import Accounts
import AppCore
import Database
import Foundation

/// Stores chats and their members.
struct ChatStore {
    private struct Record: Decodable {
        let id: String
        let name: String?
        let read: Int
        let unread: Int
        let members: [String]
        let inMeeting: [String]
        let last: TeamMessage?
    }

    static let memberLimit = 100
    private static let listLimit = 200
    private static let creations = RateLimiter(30, per: 300, of: "new chats")

    let services: Services

    /// Returns the unread chats first, then the most recent.
    func views(for user: Principal) async throws -> [TeamChatView] { try await views(for: user, where: "true") }

    func view(of id: String, for user: Principal) async throws -> TeamChatView {
        guard let view = try await views(for: user, where: "id = \(id)").first else {
            throw Problem.notFound("such chat")
        }
        return view
    }

    /// Returns the id of a new group, or without a name that of the pair's chat.
    func open(with others: [String], name: String?, by user: Principal) async throws -> String {
        let members = (others + [user.id]).sorted()
        let pair = name == nil ? members.joined(separator: " ") : nil
        let new = Signer.randomID()
        return try await services.database.transaction { transaction in
            let id: String = try await transaction.query(
                """
                INSERT INTO team_chats VALUES (\(new), \(name), \(pair), 0, \(services.now))
                ON CONFLICT (pair) DO UPDATE SET pair = excluded.pair RETURNING id
                """)[0].get("id")
            guard id == new else { return id }
            try Self.creations.take(user.id, now: services.now)
            try await transaction.query("INSERT INTO team_members SELECT \(id), unnest(\(members)::text[]), 0")
            if let name {
                try await Chat(id: id, services: services).append(.created, name, by: user, in: transaction)
            }
            return id
        }
    }

    func renameGroup(to name: String, by member: ChatMember) async throws {
        try await changeGroup(member) { transaction in
            try await transaction.query(
                "UPDATE team_chats SET name = \(name) WHERE id = \(member.chat.id)")
            try await member.chat.append(.renamed, name, by: member.user, in: transaction)
        }
    }

    func addToGroup(_ added: StaffMember, by member: ChatMember) async throws {
        try await changeGroup(member) { transaction in
            let members = try await member.chat.members(in: transaction)
            guard !members.contains(added.id) else { return }
            guard members.count < Self.memberLimit else {
                throw Problem.conflict("A group has at most \(Self.memberLimit) members.")
            }
            try await transaction.query(
                """
                INSERT INTO team_members SELECT id, \(added.id), last_message FROM team_chats
                WHERE id = \(member.chat.id)
                """)
            try await Revocable.membership.note(["\(member.chat.id) \(added.id)"], services.hub, in: transaction)
            try await member.chat.append(.added, added.name, by: member.user, in: transaction)
        }
    }

    func removeFromGroup(_ user: String, by member: ChatMember) async throws {
        try await changeGroup(member) { transaction in
            guard try await member.chat.members(in: transaction).contains(user) else { return }
            let name =
                try await StaffMember.read([user], in: transaction).values.first?.name ?? user
            try await member.chat.append(
                user == member.user.id ? .left : .removed, name, by: member.user, in: transaction)
            try await member.chat.remove(user, in: transaction)
            try await Revocable.membership.note(["\(member.chat.id) \(user)"], services.hub, in: transaction)
        }
    }

    func markRead(upTo number: Int, by member: ChatMember) async throws {
        try await services.database.query(
            """
            UPDATE team_members SET read = greatest(read, least(\(number), last_message)) FROM team_chats
            WHERE id = chat AND chat = \(member.chat.id) AND user_id = \(member.user.id)
            """)
        services.hub.publish(TabAudience(user: member.user.id).signal(.teamChat))
    }

    /// Removes a deleted user from every chat.
    func removeUser(_ id: String, in transaction: Transaction) async throws {
        for row in try await transaction.query("SELECT chat FROM team_members WHERE user_id = \(id)") {
            let chat = Chat(id: try row.get("chat"), services: services)
            try await transaction.query("UPDATE team_chats SET pair = NULL WHERE id = \(chat.id)")
            try await chat.remove(id, in: transaction)
        }
    }

    private func changeGroup(
        _ member: ChatMember, _ change: (Transaction) async throws -> Void
    ) async throws {
        try await services.database.transaction { transaction in
            try await member.chat.lock(in: transaction)
            guard
                try await transaction.query("SELECT FROM team_chats WHERE id = \(member.chat.id) AND name IS NULL")
                    .isEmpty
            else {
                throw Problem.conflict("A chat of two cannot be changed. Create a group instead.")
            }
            try await change(transaction)
        }
    }

    private func views(for user: Principal, where condition: SQL) async throws -> [TeamChatView] {
        let rows = try await services.database.query(
            """
            SELECT id, name, read, last_message - read AS unread,
                to_json(ARRAY(SELECT user_id FROM team_members WHERE chat = id ORDER BY 1)) AS members,
                to_json(ARRAY(SELECT DISTINCT user_id FROM team_meeting_peers
                    WHERE chat = team_chats.id AND seen_at > \(services.now - MeetingPeerStore.absenceLimit)))
                    AS in_meeting,
                (SELECT \(sql: TeamMessage.json) FROM team_messages AS message
                    WHERE chat = id AND number = last_message) AS last
            FROM team_chats JOIN team_members ON chat = id WHERE user_id = \(user.id) AND \(sql: condition)
            ORDER BY last_message > read DESC, updated DESC LIMIT \(Self.listLimit)
            """)
        let chats = try rows.decodeReadable(Record.self, services)
        let staff =
            chats.isEmpty
            ? [:] : try await StaffMember.read(Array(Set(chats.flatMap(\.members))), in: services.database)
        return chats.map { chat in
            TeamChatView(
                id: chat.id, name: chat.name,
                members: chat.members.compactMap { staff[$0] }.map { .init(id: $0.id, name: $0.name) },
                read: chat.read, unread: chat.unread, lastMessage: chat.last, inMeeting: chat.inMeeting)
        }
    }
}
