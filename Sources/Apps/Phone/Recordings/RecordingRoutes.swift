import AppCore
import Hummingbird
import MessageStore
import PhoneAudio

/// Serves recordings to those who may read their conversation. Without the permission, that is only its voicemail.
enum RecordingRoutes {
    private static let transfers = TransferBudget(total: 600 << 20, perClient: 300 << 20)

    static var routes: [Route] {
        let path = "/conversations/{id}/recordings"
        let reader = Access(.roles([.admin, .supervisor, .agent, .integration, .compliance])) {
            try await $0.principal()
        }
        return [
            Route(.get, path, "List a conversation's recordings, oldest first", access: reader) { call, user in
                try await RecordingAudit.requireReader(user, of: call["id"], call.services)
                return ItemList(
                    try await RecordingStore(call.services).recordings(
                        of: call["id"], onlyVoicemail: !user.has(.playRecordings)))
            },
            Route(
                .get, "\(path)/{recording}/audio", "Play or download a recording as WAV, with the customer on the left",
                access: reader, query: [RecordingAudit.purpose], output: .bytes, handler: download),
        ]
    }

    @Sendable private static func download(_ call: Call, _ user: Principal) async throws -> Response {
        let id = call["recording"]
        let store = RecordingStore(call.services)
        let found = try await store.recording(id, of: call["id"])
        try await RecordingAudit(call.services).admit(
            call, user, to: id, exists: found != nil, isVoicemail: found?.kind == .voicemail,
            isArchived: found?.isArchived == true)
        guard let recording = found else { throw Problem.notFound("recording '\(id)'") }

        let reservation = try transfers.reserve(
            4 * recording.waveforms.count * Int(recording.seconds) * WAV.rate, for: user.id)
        let body = ResponseBody(try await store.wav(of: recording), holding: reservation)
        return RecordingAudit.response(
            to: call, file: "\(call["id"])-\(id.prefix(8)).wav", type: "audio/wav", body: body)
    }
}
