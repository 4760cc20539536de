import AppCore
import Calls
import Hummingbird
import JSONDocuments
import MessageStore
import Recordings

/// Serves recordings to their user alone.
struct PersonalRecordingRoutes: Sendable {
    private struct PersonalRecordingPage: APIModel {
        static let rules = ["unheard": FieldRule(note: "All voicemails that are not heard.")]
        let items: [PersonalRecording]
        let nextCursor: String?
        let unheard: Int
    }

    private struct HeardMark: APIModel {
        let isHeard: Bool
    }

    private static let transfers = TransferBudget(total: 200 << 20, perClient: 100 << 20)

    let recordings: PersonalRecordings

    var routes: [Route] {
        let path = "/phone/recordings"
        let access = Access.permission(.usePhone)
        let kind = Schema.Field.optional("kind", .choice(RecordingPart.Kind.allCases.map(\.rawValue)))
        return [
            Route(
                .get, path, "List your voicemail and recordings, newest first", access: access,
                query: Route.paging + [kind], handler: list),
            Route(.get, path + "/{id}/audio", "Play one as WAV", access: access, output: .bytes) { call, user in
                let record = try await recordings.record(call["id"], of: user.id)
                let reservation = try Self.transfers.reserve(4 * record.samples * record.channels, for: user.id)
                return Response(
                    file: "\(call["id"].prefix(8)).wav", type: "audio/wav",
                    body: ResponseBody(try await recordings.wav(of: record), holding: reservation))
            },
            Route(.put, path + "/{id}/heard", "Mark one as heard or new", access: access) {
                (call: Call, user: Principal, mark: HeardMark) in
                try await recordings.mark(recordings.record(call["id"], of: user.id), asHeard: mark.isHeard)
                return NoContent()
            },
            Route(.delete, path + "/{id}", "Delete one", access: access) { call, user in
                try await recordings.delete(recordings.record(call["id"], of: user.id))
                return NoContent()
            },
        ]
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> PersonalRecordingPage {
        let page = try await recordings.page(
            of: user.id, kind: call.query["kind"].flatMap(RecordingPart.Kind.init), before: call.descendingCursor(),
            limit: call.limit)
        return PersonalRecordingPage(
            items: page.items, nextCursor: page.nextCursor, unheard: try await recordings.unheardCount(of: user.id))
    }
}
