import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import TandemSDK

/// The record of who has had access to recordings, and of what happened to them. It holds ids only, and outlasts
/// erasures.
package struct RecordingAudit {
    package enum Action: String, Choice {
        case play, download, pause, resume, protect, unprotect, archive, restore, export, delete, deleteScreens,
            deletionHeld, readTranscript
    }

    package static let purpose = Schema.Field.optional(
        "purpose", .choice(["play", "download"]), "For the audit; by default play. A download needs its own permission."
    )

    /// The handler calls `admit`, so that a refusal is audited too.
    package static var access: Access<Principal> {
        Access(.roles(Permission.playRecordings.roles)) { try await $0.principal() }
    }

    private let services: Services

    package init(_ services: Services) { self.services = services }

    static var route: Route {
        let filters: [Schema.Field] = [
            .optional("conversation", .identifier), .optional("user", .text(1...255)),
            .optional("action", .choice(Action.allCases.map(\.rawValue))),
            .optional("refused", .choice(["true", "false"])),
        ]
        return Route(
            .get, "/recording-audit", "List accesses to recordings, newest first",
            access: .permission(.readRecordingAudit), query: filters + QueryPeriod.fields + Route.paging
        ) { call, user in
            let cursor = try call.descendingCursor()
            let filter = RecordingAuditStore.Filter(
                period: try QueryPeriod(call, defaultDays: 3_650), conversation: call.query["conversation"],
                user: call.query["user"], action: call.query["action"].flatMap(Action.init),
                isRefused: call.query["refused"].map { $0 == "true" })
            return try await RecordingAuditStore(services: call.services).page(
                filter, for: user, before: cursor, limit: call.limit)
        }
    }

    package func record(
        _ action: Action, of conversation: String, in division: String?, by author: String, recording: String? = nil,
        isRefused: Bool = false, in database: some SQLExecutor
    ) async throws {
        try await RecordingAuditStore(services: services).add(
            action, of: conversation, in: division, by: author, recording: recording, isRefused: isRefused, in: database
        )
    }

    /// Checks a request for a recording of the conversation `{id}`, and records the access or its refusal before any
    /// content leaves.
    /// - Parameter isVoicemail: lets the conversation's agents play it.
    package func admit(
        _ call: Call, _ user: Principal, to recording: String, exists: Bool, isVoicemail: Bool = false,
        isArchived: Bool = false
    ) async throws {
        let id = call["id"]
        let action: Action = call.query["purpose"] == "download" ? .download : .play
        var refusal: (any Error)?
        do {
            if action == .download {
                try user.require(.downloadRecordings)
            } else if !isVoicemail {
                try user.require(.playRecordings)
            }
            try await Self.requireReader(user, of: id, services)
        } catch  where [403, 404].contains(Problem(error).status) { refusal = error }
        if refusal == nil, isArchived { refusal = Problem.conflict("The recording is archived. Restore it first.") }
        if exists {
            let division = try await services.cluster.client(forChannel: Recordings.name).conversationIfPresent(id)?
                .division
            try await record(
                action, of: id, in: division, by: user.id, recording: recording, isRefused: refusal != nil,
                in: services.database)
        }
        if let refusal { throw refusal }
    }

    /// Only a download is served as an attachment.
    package static func response(to call: Call, file: String, type: String, body: ResponseBody) -> Response {
        var response = Response(file: file, type: type, body: body)
        if call.query["purpose"] != "download" { response.headers[.contentDisposition] = "inline" }
        return response
    }

    /// Lets the cluster decide. Reviewers need only see the conversation, and others its transcript.
    static func requireReader(_ user: Principal, of conversation: String, _ services: Services) async throws {
        let cluster = services.cluster.client(for: user)
        if user.has(.playRecordings) {
            _ = try await cluster.conversation(conversation)
        } else {
            _ = try await cluster.messages(in: conversation, limit: 1)
        }
    }
}
