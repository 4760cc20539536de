import Accounts
import AppCore
import Database
import Foundation
import JSONDocuments
import PhoneSetup

/// A user's chats and their members.
struct ChatRoutes: Sendable {
    private struct TeamChatView: APIModel {
        struct TeamMember: APIModel {
            let id: String
            let name: String
        }

        static let schemaName = "TeamChat"
        static let rules = [
            "name": FieldRule(note: "Absent in a chat of two."), "members": FieldRule(note: "Without disabled users."),
            "read": FieldRule(note: "The number of the last message that you have read."),
            "inMeeting": FieldRule(note: "The users who are in its video call."),
        ]

        let id: String
        let name: String?
        let members: [TeamMember]
        let read: Int
        let unread: Int
        let lastMessage: TeamMessage?
        let inMeeting: [String]
    }

    private struct NewTeamChat: APIModel {
        static let rules = [
            "members": FieldRule(.identifier, note: "The others.", count: 1...memberLimit - 1, unique: ""),
            "name": FieldRule(
                .text(1...100), note: "Makes it a group. Without it, two users always have the same chat."),
        ]

        let members: [String]
        let name: String?

        func problems() -> [FieldProblem] {
            name == nil && members.count > 1 ? [FieldProblem("/name", "is required for a group")] : []
        }
    }

    private struct TeamChatName: APIModel {
        static let rules = ["name": FieldRule(.text(1...100))]
        let name: String
    }

    private struct TeamReadMark: APIModel {
        static let rules = ["number": FieldRule(.integer(0...1 << 40))]
        let number: Int
    }

    private static let memberLimit = 100
    private static let listLimit = 200
    private static let creations = RateLimiter(30, per: 300, of: "new chats")

    let services: Services

    var routes: [Route] {
        let path = "/team-chats/{id}"
        return [
            Route(
                .get, "/team-chats", "List your chats: unread ones, then the most recent",
                access: .permission(.useTeamChat)
            ) { _, user in
                ItemList(try await views(for: user, where: "true"))
            },
            Route(
                .post, "/team-chats", "Open a chat with one colleague, or create a group",
                access: .permission(.useTeamChat), statuses: [201], handler: create),
            Route(.get, path, "Read a chat", access: .member) { _, member in
                try await view(of: member.chat.id, for: member.user)
            },
            Route(.put, path + "/name", "Rename a group", access: .member) {
                (_: Call, member: ChatMember, input: TeamChatName) in
                try await changeGroup(member) { transaction in
                    try await transaction.query(
                        "UPDATE team_chats SET name = \(input.name) WHERE id = \(member.chat.id)")
                    try await member.chat.append(.renamed, input.name, by: member.user, in: transaction)
                }
            },
            Route(
                .put, path + "/members/{user}", "Add a colleague to a group, who can then read its history",
                access: .member
            ) { call, member in
                let added = try await colleagues([call["user"]], of: member.user)[0]
                return try await changeGroup(member) { transaction in
                    let members = try await member.chat.members(in: transaction)
                    guard !members.contains(added.id) else { return }
                    guard members.count < Self.memberLimit else {
                        throw Problem.conflict("A group has at most \(Self.memberLimit) members.")
                    }
                    try await transaction.query(
                        "INSERT INTO team_members SELECT id, \(added.id), last_message FROM team_chats WHERE id = \(member.chat.id)"
                    )
                    try await member.chat.append(.added, added.name, by: member.user, in: transaction)
                }
            },
            Route(.delete, path + "/members/{user}", "Leave a group, or remove a member", access: .member) {
                call, member in
                try await changeGroup(member) { transaction in
                    guard try await member.chat.members(in: transaction).contains(call["user"]) else { return }
                    let name =
                        try await StaffMember.read([call["user"]], in: transaction).values.first?.name ?? call["user"]
                    try await member.chat.append(
                        call["user"] == member.user.id ? .left : .removed, name, by: member.user, in: transaction)
                    try await member.chat.remove(call["user"], in: transaction)
                }
            },
            Route(.put, path + "/read-mark", "Record how far you have read", access: .member) {
                (_: Call, member: ChatMember, mark: TeamReadMark) in
                try await services.database.query(
                    """
                    UPDATE team_members SET read = greatest(read, least(\(mark.number), last_message)) FROM team_chats
                    WHERE id = chat AND chat = \(member.chat.id) AND user_id = \(member.user.id)
                    """)
                services.hub.publish(TabAudience(user: member.user.id).signal("teamChat"))
                return NoContent()
            },
        ]
    }

    @Sendable private func create(_ call: Call, _ user: Principal, _ input: NewTeamChat) async throws -> TeamChatView {
        guard !input.members.contains(user.id) else { throw Problem.invalid("/members", "must not include you") }
        _ = try await colleagues(input.members, of: user)
        let members = (input.members + [user.id]).sorted()
        let (pair, new) = (input.name == nil ? members.joined(separator: " ") : nil, Signer.randomID())
        let id: String = try await services.database.transaction { transaction in
            let id: String = try await transaction.query(
                """
                INSERT INTO team_chats VALUES (\(new), \(input.name), \(pair), 0, \(services.now))
                ON CONFLICT (pair) DO UPDATE SET pair = excluded.pair RETURNING id
                """)[0].get("id")
            guard id == new else { return id }
            try Self.creations.take(user.id, now: services.now)
            try await transaction.query("INSERT INTO team_members SELECT \(id), unnest(\(members)::text[]), 0")
            if let name = input.name {
                try await Chat(id: id, services: services).append(.created, name, by: user, in: transaction)
            }
            return id
        }
        return try await view(of: id, for: user)
    }

    /// - Throws: a 422 problem unless the user finds each of them in the directory.
    private func colleagues(_ ids: [String], of user: Principal) async throws -> [StaffMember] {
        let found = try await StaffMember.read(ids, in: services.database)
        let profiles = try await ConfigurationStore<StaffProfile>(services).documents(
            where: "user", in: ids, services.database
        ).map(\.document)
        return try ids.enumerated().map { index, id in
            guard let member = found[id],
                DialPlan.lists(
                    member, profiles.first { $0.user == id }, for: user.seesAllDivisions ? ["*"] : user.divisions)
            else { throw Problem.invalid("/members/\(index)", "is not a colleague in your directory") }
            return member
        }
    }

    private func changeGroup(
        _ member: ChatMember, _ change: (Transaction) async throws -> Void
    ) async throws -> NoContent {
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
        return NoContent()
    }

    private func view(of id: String, for user: Principal) async throws -> TeamChatView {
        guard let view = try await views(for: user, where: "id = \(id)").first else {
            throw Problem.notFound("such chat")
        }
        return view
    }

    private func views(for user: Principal, where condition: SQL) async throws -> [TeamChatView] {
        let rows = try await services.database.query(
            """
            SELECT id, name, read, last_message - read AS unread,
                to_json(ARRAY(SELECT user_id FROM team_members WHERE chat = id ORDER BY 1)) AS members,
                to_json(ARRAY(SELECT DISTINCT user_id FROM team_meeting_peers
                    WHERE chat = team_chats.id AND seen_at > \(services.now - MeetingRoutes.absenceLimit))) AS in_meeting,
                (SELECT \(sql: TeamMessage.json) FROM team_messages AS message WHERE chat = id AND number = last_message) AS last
            FROM team_chats JOIN team_members ON chat = id WHERE user_id = \(user.id) AND \(sql: condition)
            ORDER BY last_message > read DESC, updated DESC LIMIT \(Self.listLimit)
            """)
        let members: [[String]] = try rows.map { try $0.json("members") }
        let staff = rows.isEmpty ? [:] : try await StaffMember.read(Array(Set(members.joined())), in: services.database)
        return try zip(rows, members).map { row, members in
            try TeamChatView(
                id: row.get("id"), name: row.optional("name"),
                members: members.compactMap { staff[$0] }.map { .init(id: $0.id, name: $0.name) },
                read: row.get("read"), unread: row.get("unread"),
                lastMessage: row.optional("last", as: String.self) == nil
                    ? nil : row.json("last", as: TeamMessage.self), inMeeting: row.json("in_meeting"))
        }
    }
}
