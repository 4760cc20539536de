import Accounts
import Alerts
import AppCore
import Database
import FileStorage
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore
import PhoneAudio
import Recordings
import Calls

/// A user's voicemail, or a call that the user has recorded.
struct PersonalRecording: APIModel {
    static let rules = [
        "number": FieldRule(note: "The other party's."),
        "transcript": FieldRule(note: "Of a voicemail, once it is transcribed. Card numbers are masked."),
    ]

    let id: String
    let kind: RecordingPart.Kind
    let number: String?
    let name: String?
    let time: Date
    let seconds: Double
    let isHeard: Bool
    let transcript: String?

    init(_ row: Row) throws {
        id = try row.get("id")
        kind = try RecordingPart.Kind(rawValue: row.get("kind")) ?? .call
        number = try row.optional("other_number")
        name = try row.optional("other_name")
        time = try row.get("time")
        seconds = try row.get("samples", as: Double.self) / Double(WAV.rate)
        isHeard = try row.get("is_heard")
        transcript = try row.optional("transcript")
    }
}

/// Stores recordings encrypted, and serves them to their user alone.
struct PersonalRecordings: Sendable {
    private struct PersonalRecordingPage: APIModel {
        static let rules = ["unheard": FieldRule(note: "All voicemails that are not heard.")]
        let items: [PersonalRecording]
        let nextCursor: String?
        let unheard: Int
    }

    private struct HeardMark: APIModel {
        let isHeard: Bool
    }

    private static let expiryName = "voicemail.expire"
    /// A shorter voicemail is a hang-up.
    private static let fewestSamples = WAV.rate
    private static let transfers = TransferBudget(total: 200 << 20, perClient: 100 << 20)

    let services: Services

    init(_ services: Services) { self.services = services }

    var routes: [Route] {
        let (path, access) = ("/phone/recordings", Access.permission(.usePhone))
        let kind = Schema.Field.optional("kind", .choice(RecordingPart.Kind.allCases.map(\.rawValue)))
        return [
            Route(
                .get, path, "List your voicemail and recordings, newest first", access: access,
                query: Route.paging + [kind], handler: list),
            Route(.get, path + "/{id}/audio", "Play one as WAV", access: access, output: .bytes) { call, user in
                let row = try await own(call, user)
                let reservation = try Self.transfers.reserve(4 * row.get("samples") * row.get("channels"), for: user.id)
                return Response(
                    file: "\(call["id"].prefix(8)).wav", type: "audio/wav",
                    body: ResponseBody(try await wav(of: row), holding: reservation))
            },
            Route(.put, path + "/{id}/heard", "Mark one as heard or new", access: access) {
                (call: Call, user: Principal, mark: HeardMark) in
                _ = try await own(call, user)
                try await services.database.transaction { transaction in
                    try await transaction.query(
                        "UPDATE personal_recordings SET is_heard = \(mark.isHeard) WHERE id = \(call["id"])")
                    try await didChange(call["id"], of: user.id, in: transaction)
                }
                return NoContent()
            },
            Route(.delete, path + "/{id}", "Delete one", access: access) { call, user in
                _ = try await own(call, user)
                try await services.database.transaction { try await delete(where: "id = \(call["id"])", in: $0) }
                return NoContent()
            },
        ]
    }

    /// Deletes a recording at the end of its retention, and the file of a deleted one.
    var expiryJob: JobKind {
        JobKind(Self.expiryName, .atLeastOnce(attempts: 100)) { job in
            _ = try await services.database.transaction { try await remove(where: "id = \(job.key)", in: $0) }
            try await services.files.delete(job.key)
            return .done
        }
    }

    func store(_ tracks: [[UInt8]], as part: RecordingPart, of owner: RecordingOwner.Personal) async throws {
        let (samples, isVoicemail) = (tracks.map(\.count).max() ?? 0, part.kind == .voicemail)
        guard samples >= (isVoicemail ? Self.fewestSamples : 1),
            try await !StaffMember.read([owner.user], in: services.database).isEmpty
        else { return }
        let days = try await VoicemailPolicy.of(owner.division, services)?.keepDays ?? VoicemailPolicy.standardDays
        try await services.files.put(
            services.secrets.seal(bytes: MuLaw.interleaved(tracks), for: Self.purpose(part.id)), key: part.id)
        try await services.database.transaction { transaction in
            let added = try await transaction.query(
                """
                INSERT INTO personal_recordings VALUES (
                    \(part.id), DEFAULT, \(owner.user), \(part.kind.rawValue), \(owner.otherNumber), \(owner.otherName), \(owner.division),
                    \(owner.language), \(part.startedAt), \(samples), \(tracks.count), \(!isVoicemail), NULL, \(owner.numbers))
                ON CONFLICT DO NOTHING RETURNING id
                """)
            guard !added.isEmpty else { return }
            try await services.jobs.schedule(
                Self.expiryName, key: part.id, at: part.startedAt + TimeInterval(days * 86_400), in: transaction)
            try await didChange(part.id, of: owner.user, in: transaction)
            guard isVoicemail else { return }
            // Alerts outlast an erasure, so this one names no caller.
            try await AlertInbox(services).notify(
                owner.user, about: "voicemail/\(part.id)", "New voicemail",
                "A message of \(samples / WAV.rate) seconds.",
                link: VoicemailJobs.page, in: transaction)
            try await VoicemailJobs(recordings: self).schedule(part.id, in: transaction)
        }
    }

    func delete(where condition: SQL, in transaction: Transaction) async throws {
        for id in try await remove(where: condition, in: transaction) {
            try await services.jobs.schedule(Self.expiryName, key: id, at: services.now, in: transaction)
        }
    }

    func wav(of row: Row) async throws -> [UInt8] {
        let id: String = try row.get("id")
        guard let sealed = try await services.files.get(id) else { throw Problem.notFound("recording '\(id)'") }
        guard let bytes = services.secrets.open(bytes: sealed, for: Self.purpose(id)) else {
            throw Problem.conflict("The recording cannot be decrypted: it is damaged, or keys.secret has changed.")
        }
        return WAV.file(of: MuLaw.samples(in: bytes), channels: try row.get("channels"))
    }

    static func signal(for user: String) -> Signal { TabAudience(user: user).signal("voicemail") }

    private static func purpose(_ id: String) -> String { "personal-recordings/\(id)" }

    @discardableResult
    private func remove(where condition: SQL, in transaction: Transaction) async throws -> [String] {
        let rows = try await transaction.query(
            "DELETE FROM personal_recordings WHERE \(sql: condition) RETURNING id, user_id")
        for row in rows { try await didChange(row.get("id"), of: row.get("user_id"), in: transaction) }
        return try rows.map { try $0.get("id") }
    }

    private func didChange(_ id: String, of user: String, in transaction: Transaction) async throws {
        try await AlertInbox(services).resolve("voicemail/\(id)/\(user)", in: transaction)
        try await services.hub.publish(Self.signal(for: user), onCommitOf: transaction)
    }

    private func own(_ call: Call, _ user: Principal) async throws -> Row {
        guard
            let row = try await services.database.query(
                "SELECT * FROM personal_recordings WHERE id = \(call["id"]) AND user_id = \(user.id)"
            ).first
        else { throw Problem.notFound("recording of yours with this id") }
        return row
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> PersonalRecordingPage {
        let kind = call.query["kind"]
        let rows = try await services.database.query(
            """
            SELECT * FROM personal_recordings WHERE user_id = \(user.id) AND number < \(try call.descendingCursor())
                AND (\(kind)::text IS NULL OR kind = \(kind)) ORDER BY number DESC LIMIT \(call.limit + 1)
            """)
        return PersonalRecordingPage(
            items: try rows.prefix(call.limit).map(PersonalRecording.init),
            nextCursor: rows.count > call.limit ? try rows[call.limit - 1].get("number", as: String.self) : nil,
            unheard: try await services.database.query(
                "SELECT count(*) FROM personal_recordings WHERE user_id = \(user.id) AND NOT is_heard")[0].get("count"))
    }
}
