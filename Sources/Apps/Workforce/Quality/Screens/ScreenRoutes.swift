import AppCore
import Database
import Desktop
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore
import NIOCore
import Recordings
import TandemSDK
import Calls

/// Tells an agent's browser when to record its screens, takes the video, and serves it.
struct ScreenRoutes: Sendable {
    private struct ScreenRecordingPlan: APIModel {
        static let rules = [
            "monitors": FieldRule(
                note: "The most that are recorded. 0 if no policy asks for it, or the agent's part is over."),
            "isPaused": FieldRule(
                note:
                    "Also while the call's recording is paused or refused, and during a secure flow. It stops the recordings of all the agent's conversations."
            ),
        ]
        var monitors = 0
        var includesWrapUp = false
        var isPaused = false
    }

    private struct NewScreenPart: APIModel {
        static let rules = [
            "monitor": FieldRule(.integer(1...4)),
            "ageMilliseconds": FieldRule(
                .integer(0...60_000), note: "The time since its first frame. The browser's clock is not used.",
                standard: 0),
        ]
        let monitor: Int
        let ageMilliseconds: Int
    }

    private struct RecordingPause: APIModel {
        let paused: Bool
    }

    private static let (chunkLimit, partBytes, partLimit) = (8 << 20, 200 << 20, 2_000)
    /// Chunks are taken this long after their part's start, for a browser that was offline.
    private static let uploadPeriod: TimeInterval = 2 * 3_600
    private static let webMStart: [UInt8] = [0x1A, 0x45, 0xDF, 0xA3]
    private static let transfers = TransferBudget(total: 256 << 20, perClient: 40 << 20)

    let stores: QualityStores
    private var services: Services { stores.services }
    private var parts: ScreenParts { ScreenParts(services: services) }

    var routes: [Route] {
        let (path, agent) = ("/conversations/{id}", Access<ConversationReader>.conversation(.useDesktop))
        return [
            Route(.get, "\(path)/screen-plan", "Read whether your screens are to be recorded", access: agent) {
                try await plan(for: $1)
            },
            Route(
                .put, "\(path)/recording-pause", "Pause or resume the recording of a call and of screens",
                access: .conversation(.pauseRecordings), handler: pause),
            Route(
                .post, "\(path)/screens", "Start a part of a screen recording", access: agent, statuses: [201],
                handler: start),
            Route(
                .put, "\(path)/screens/{part}/chunks/{number}",
                "Append to a part; chunks are numbered from 0, and may be repeated", access: .permission(.useDesktop),
                query: [.required("milliseconds", .integer(0...1_200_000), "The part's length with this chunk.")],
                input: .bytes, handler: append),
            Route(
                .get, "\(path)/screens/{part}/video", "Play or download a part as WebM", access: RecordingAudit.access,
                query: [RecordingAudit.purpose], output: .bytes, handler: play),
        ]
    }

    private func plan(for reader: ConversationReader) async throws -> ScreenRecordingPlan {
        let conversation = try await stores.cluster.conversation(reader.conversation)
        guard conversation.mediaType != "workitem",
            let segment = conversation.segments.last(where: {
                $0.agent == reader.user.id && $0.role == "owner" && ["connected", "wrapUp"].contains($0.state)
            })
        else {
            return ScreenRecordingPlan()
        }
        let row: SQL = """
            SELECT \(conversation.division)::text AS division, \(conversation.mediaType)::text AS media, \(conversation.direction)::text AS direction,
                \([segment.queue])::text[] AS queues, \([segment.agent])::text[] AS agents, \(try await InteractionFacts.groups(of: [segment.agent], stores))::text[] AS groups,
                \(segment.connectedAt)::timestamptz AS began, '{}'::text[] AS codes, NULL::integer AS seconds
            """
        let matched = try await stores.policies(matching: row, isOpen: true).map(\.document)
        let screens =
            matched.contains(where: \.delete)
            ? [] : matched.compactMap(\.screens).filter { segment.state == "connected" || $0.includesWrapUp }

        let isPaused =
            if let isSuspended = try await Calls.isRecordingSuspended(in: conversation, services) { isSuspended } else {
                try await !services.database.query(
                    "SELECT FROM recording_pauses WHERE conversation = \(conversation.id) AND ended IS NULL AND began >= \(segment.connectedAt)"
                ).isEmpty
            }
        return ScreenRecordingPlan(
            monitors: screens.map(\.monitors).max() ?? 0, includesWrapUp: screens.contains(where: \.includesWrapUp),
            isPaused: isPaused)
    }

    @Sendable private func pause(
        _ call: Call, _ reader: ConversationReader, _ input: RecordingPause
    ) async throws -> NoContent {
        let (user, conversation) = (reader.user, try await stores.cluster.conversation(reader.conversation))
        let isAgent = !user.clusterRoles.contains { [.admin, .supervisor, .integration].contains($0) }
        if isAgent { try conversation.requireHandled(by: user.id) }
        let isCall = try await Calls.pauseRecording(input.paused, in: conversation, byAgent: isAgent, services)
        try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(conversation.id, in: transaction)
            try await transaction.query(
                "UPDATE recording_pauses SET ended = \(services.now) WHERE conversation = \(conversation.id) AND ended IS NULL"
            )
            if input.paused, !isCall {
                try await transaction.query(
                    "INSERT INTO recording_pauses VALUES (\(conversation.id), \(services.now), NULL, \(user.id))")
            }
            try await RecordingAudit(services).record(
                input.paused ? .pause : .resume, of: conversation.id, in: conversation.division, by: user.id,
                in: transaction)
        }
        services.hub.publish(ConversationSignal.recording.on(conversation.id))
        return NoContent()
    }

    @Sendable private func start(
        _ call: Call, _ reader: ConversationReader, _ input: NewScreenPart
    ) async throws -> ScreenPart {
        let (id, time) = (Signer.randomID(), services.now - Double(input.ageMilliseconds) / 1_000)
        let plan = try await plan(for: reader)
        guard plan.monitors > 0, !plan.isPaused else {
            throw Problem.conflict("Your screens are not to be recorded now.")
        }
        guard input.monitor <= plan.monitors else {
            throw Problem.invalid("/monitor", "is above the \(plan.monitors) that the policy allows")
        }
        return try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(reader.conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO screen_parts SELECT \(id), \(reader.conversation), \(reader.user.id), \(input.monitor), \(time)
                FROM screen_parts WHERE conversation = \(reader.conversation) HAVING count(*) < \(Self.partLimit)
                """)
            guard let part = try await parts.all(where: "id = \(id)", in: transaction).first else {
                throw Problem.conflict("A conversation can have at most \(Self.partLimit) parts.")
            }
            return part
        }
    }

    @Sendable private func append(_ call: Call, _ user: Principal) async throws -> NoContent {
        let reservation = try Self.transfers.reserve(Self.chunkLimit, for: user.id)
        defer { withExtendedLifetime(reservation) {} }
        let (content, seconds) = (
            try await call.bytes(limit: Self.chunkLimit), (Double(call.query["milliseconds"] ?? "") ?? 0) / 1_000
        )
        try await services.database.transaction { transaction in
            let isOwn: SQL = "id = \(call["part"]) AND conversation = \(call["id"]) AND agent = \(user.id)"
            try await transaction.query("SELECT FROM screen_parts WHERE \(sql: isOwn) FOR UPDATE")
            guard let part = try await parts.all(where: isOwn, in: transaction).first, let number = Int(call["number"])
            else { throw Problem.notFound("such part of yours") }
            guard number >= part.chunks else { return }
            guard number == part.chunks else { throw Problem.conflict("Chunk \(part.chunks) is missing.") }
            guard number > 0 ? !content.isEmpty : content.starts(with: Self.webMStart) else {
                throw Problem.malformed("The chunk is not WebM.")
            }
            guard part.bytes + content.count <= Self.partBytes, services.now < part.startedAt + Self.uploadPeriod else {
                throw Problem.tooLarge(
                    "A part takes \(Self.partBytes >> 20) MB, within two hours of its start. Start a new one.")
            }
            try await parts.append(content, to: part, seconds: seconds, in: transaction)
            // An export that has been made lacks this chunk.
            let isExported: SQL =
                "conversation = \(call["id"]) AND exported IS NOT NULL AND ended > \(part.startedAt - Self.uploadPeriod)"
            for row in try await transaction.query(
                "UPDATE quality_interactions SET revision = revision + 1 WHERE \(sql: isExported) RETURNING id")
            {
                try await services.jobs.schedule(
                    InteractionJob.name, key: row.get("id"), at: services.now + 60, in: transaction)
            }
        }
        return NoContent()
    }

    @Sendable private func play(_ call: Call, _ user: Principal) async throws -> Response {
        let found = try await parts.all(where: "id = \(call["part"]) AND conversation = \(call["id"])").first
        try await RecordingAudit(services).admit(call, user, to: call["part"], exists: found != nil)
        guard let part = found else { throw Problem.notFound("such screen recording") }
        let body = ResponseBody(contentLength: part.bytes) { [parts] writer in
            try await parts.read(part) { try await writer.write(ByteBuffer(bytes: $0)) }
            try await writer.finish(nil)
        }
        return RecordingAudit.response(
            to: call, file: "\(call["id"])-\(part.id.prefix(8)).webm", type: "video/webm", body: body)
    }
}
