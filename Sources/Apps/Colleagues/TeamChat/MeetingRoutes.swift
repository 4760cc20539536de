import AppCore
import Cryptography
import Database
import Foundation
import JSONDocuments

/// A STUN or TURN server for video between networks.
struct RelayServer: ConfigurationKind {
    static let info = KindInfo(
        path: "relay-servers", title: "Video relay servers", singular: "relay server",
        description: "STUN and TURN servers. Without one, video connects only browsers that can reach each other.",
        read: .manageRelayServers, write: .manageRelayServers)
    static let rules = [
        "name": FieldRule(.text(1...200)),
        "url": FieldRule(
            .text(6...300), title: "Address", note: "Such as turn:turn.example:3478 or stun:stun.example."),
        "sharedSecret": FieldRule(.text(1...200), note: "For TURN: coturn's static-auth-secret.", isSecret: true),
    ]

    let name: String
    let url: String
    let sharedSecret: String?

    func problems() -> [FieldProblem] {
        url.wholeMatch(of: /stuns?:[A-Za-z0-9.:\[\]\-]+|turns?:[A-Za-z0-9.:\[\]\-]+(\?transport=(udp|tcp))?/) == nil
            ? [FieldProblem("/url", "must be an address such as turn:turn.example:3478, without //")] : []
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return }
        guard new.url.hasPrefix("stun") || new.sharedSecret != nil else {
            throw Problem.invalid("/sharedSecret", "is required for TURN")
        }
        guard try await ConfigurationStore<Self>(services).documents(in: transaction).count <= 4 else {
            throw Problem.conflict("There can be at most 4 relay servers.")
        }
    }
}

/// A chat's video call. Each browser is a peer with an id of its own choice, and connects to every other.
struct MeetingRoutes: Sendable {
    private struct TeamMeeting: APIModel {
        struct MeetingPeer: APIModel {
            let id: String
            let user: String
            let name: String
        }

        struct MeetingSignal: APIModel {
            let number: Int
            let from: String
            let content: String
        }

        struct IceServer: APIModel {
            let urls: String
            let username: String?
            let credential: String?
        }

        static let rules = [
            "peers": FieldRule(note: "In the order of joining, with you."), "signals": FieldRule(note: "Oldest first."),
        ]

        let peers: [MeetingPeer]
        let signals: [MeetingSignal]
        let iceServers: [IceServer]
    }

    private struct MeetingPresence: APIModel {
        static let rules = [
            "after": FieldRule(
                .integer(0...1 << 50), note: "Signals up to this number are received, and are deleted.", standard: 0),
            "resume": FieldRule(
                note: "Set after the first response. A peer that was replaced or has timed out then gets 409.",
                standard: false),
        ]
        let after: Int
        let resume: Bool
    }

    private struct NewMeetingSignal: APIModel {
        static let rules = [
            "to": FieldRule(.identifier, note: "Another peer."),
            "content": FieldRule(
                .text(1...64_000), note: "An offer, an answer or a candidate. The server does not read it."),
        ]

        let to: String
        let content: String
    }

    /// A peer leaves after this long without a request. Browsers delay the timers of hidden tabs by up to a minute.
    static let absenceLimit: TimeInterval = 75
    /// Each browser sends its video to every other.
    private static let peerLimit = 6
    private static let unreadLimit = 200
    private static let credentialLifetime: TimeInterval = 12 * 3_600

    let relays: ConfigurationStore<RelayServer>
    private let services: Services

    init(_ services: Services) {
        self.services = services
        relays = ConfigurationStore(services)
    }

    var routes: [Route] {
        let path = "/team-chats/{id}/meeting/{peer}"
        return [
            Route(
                .put, path, "Join the chat's video call, or stay in it and read its signals", access: .member,
                handler: stay),
            Route(.post, path + "/signals", "Send a WebRTC signal to another peer", access: .member, handler: signal),
            Route(.delete, path, "Leave the video call", access: .member) { call, member in
                try await services.database.transaction { transaction in
                    try await member.chat.lock(in: transaction)
                    try await transaction.query("DELETE FROM team_meeting_peers WHERE \(sql: Self.own(call, member))")
                    try await announce(member.chat, in: transaction)
                }
                return NoContent()
            },
        ]
    }

    private static func own(_ call: Call, _ member: ChatMember) -> SQL {
        "id = \(call["peer"]) AND chat = \(member.chat.id) AND user_id = \(member.user.id)"
    }

    private func announce(_ chat: Chat, in transaction: Transaction) async throws {
        for hint in ["teamChat", "teamMeeting"] { try await chat.announce(hint, in: transaction) }
    }

    @Sendable private func stay(
        _ call: Call, _ member: ChatMember, _ presence: MeetingPresence
    ) async throws -> TeamMeeting {
        let (chat, user, peer, now) = (member.chat, member.user, call["peer"], services.now)
        return try await services.database.transaction { transaction in
            try await chat.lock(in: transaction)
            let isNew = try await transaction.query(
                "UPDATE team_meeting_peers SET seen_at = \(now) WHERE \(sql: Self.own(call, member)) RETURNING id"
            ).isEmpty
            guard !isNew || !presence.resume else { throw Problem.conflict("You are no longer in this video call.") }
            // A user's new tab replaces the earlier one.
            let gone = try await transaction.query(
                """
                DELETE FROM team_meeting_peers WHERE chat = \(chat.id)
                    AND (seen_at < \(now - Self.absenceLimit) OR (\(isNew) AND user_id = \(user.id))) RETURNING user_id
                """)
            if isNew { try await join(peer, member, in: transaction) }
            if isNew || !gone.isEmpty { try await announce(chat, in: transaction) }
            try await transaction.query(
                "DELETE FROM team_meeting_signals WHERE recipient = \(peer) AND number <= \(presence.after)")
            return TeamMeeting(
                peers: try await transaction.query(
                    "SELECT * FROM team_meeting_peers WHERE chat = \(chat.id) ORDER BY joined_at, id"
                ).map {
                    try .init(id: $0.get("id"), user: $0.get("user_id"), name: $0.get("name"))
                },
                signals: try await transaction.query(
                    "SELECT * FROM team_meeting_signals WHERE recipient = \(peer) ORDER BY number"
                ).map {
                    try .init(number: $0.get("number"), from: $0.get("sender"), content: $0.get("content"))
                },
                iceServers: try await relays.documents(in: transaction).map { iceServer($0.document, for: user) })
        }
    }

    private func join(_ peer: String, _ member: ChatMember, in transaction: Transaction) async throws {
        let (chat, user) = (member.chat, member.user)
        let count: Int = try await transaction.query("SELECT count(*) FROM team_meeting_peers WHERE chat = \(chat.id)")[
            0
        ].get("count")
        guard count < Self.peerLimit else {
            throw Problem.conflict("A video call has at most \(Self.peerLimit) people.")
        }
        let added = try await transaction.query(
            "INSERT INTO team_meeting_peers VALUES (\(peer), \(chat.id), \(user.id), \(user.name), \(services.now), \(services.now)) ON CONFLICT DO NOTHING RETURNING id"
        )
        guard !added.isEmpty else { throw Problem.conflict("Another peer has this id.") }
        if count == 0 { try await chat.append(.meeting, "", by: user, in: transaction) }
    }

    @Sendable private func signal(
        _ call: Call, _ member: ChatMember, _ signal: NewMeetingSignal
    ) async throws -> NoContent {
        try await services.database.transaction { transaction in
            // The lock keeps the numbers in the order of their commits.
            try await member.chat.lock(in: transaction)
            guard
                try await !transaction.query("SELECT FROM team_meeting_peers WHERE \(sql: Self.own(call, member))")
                    .isEmpty,
                let other = try await transaction.query(
                    """
                    SELECT user_id, (SELECT count(*) FROM team_meeting_signals WHERE recipient = id) FROM team_meeting_peers
                    WHERE id = \(signal.to) AND chat = \(member.chat.id)
                    """
                ).first
            else { throw Problem.conflict("One of the two peers is not in the video call.") }
            guard try other.get("count") < Self.unreadLimit else {
                throw Problem.conflict("The other peer is not reading its signals.")
            }
            try await transaction.query(
                "INSERT INTO team_meeting_signals VALUES (DEFAULT, \(call["peer"]), \(signal.content), \(signal.to))")
            try await services.hub.publish(
                TabAudience(user: other.get("user_id", as: String.self)).signal("teamMeeting"), onCommitOf: transaction)
        }
        return NoContent()
    }

    /// The credentials are those of the TURN REST API: an expiry with the user, and its HMAC-SHA1 under the shared secret.
    private func iceServer(_ relay: RelayServer, for user: Principal) -> TeamMeeting.IceServer {
        guard let secret = relay.sharedSecret else { return .init(urls: relay.url, username: nil, credential: nil) }
        let name = "\(Int((services.now + Self.credentialLifetime).timeIntervalSince1970)):\(user.id)"
        return .init(
            urls: relay.url, username: name,
            credential: Data(Secrets.hmacSHA1(Array(name.utf8), key: Array(secret.utf8))).base64EncodedString())
    }
}
