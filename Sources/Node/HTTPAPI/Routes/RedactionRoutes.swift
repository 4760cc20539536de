import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Redacts a message, a file, or a record that an application stores.
enum RedactionRoutes {
    /// The conversations of one page.
    static let pageLength = 50
    static let cursor = Route.QueryParameter(name: "cursor", schema: .identifier, note: "The last page's nextCursor.")

    private static let officers: [Role] = [.admin, .compliance, .supervisor]
    private static let path = "\(Route.base)/conversations/{id}/redactions"
    private static let parts: [Schema.Field] = [
        .optional("message", .integer(1...Int64.max), "The message's number."),
        .optional(
            "file", .integer(0...Int64(MessageContent.attachmentLimit - 1)),
            "Only the attachment at this position of the message."),
        .optional(
            "record", .text(3...128, "^[a-z]+/[A-Za-z0-9_-]+$"),
            "Instead of a message: something that an application stores, as note/ID or spoken/NUMBER."),
    ]
    private static let redaction = Schema.object(
        "Redaction",
        [.required("conversation", .identifier)] + parts + [
            .optional("only", .choice(["text", "passage"]), "A passage is a quotation or a card's security code."),
            .required("time", .time),
        ])
    private static let input = Schema.object(
        "RedactionInput", parts + [.optional("only", .choice(["text"]), "Keeps the message's files.")])

    static let routes: [Route] = [
        Route(
            method: "POST", template: path, summary: "Redact a message or a file for good",
            roles: officers + [.agent], body: .json(input),
            answers: [.init(status: 200, note: "It is redacted. A repetition changes nothing.", schema: redaction)],
            handler: redact),
        Route(
            method: "GET", template: path, summary: "List a conversation's redactions",
            roles: officers + [.integration],
            answers: [.init(status: 200, note: "All of them, oldest first.", schema: .page(redaction))], handler: list),
        Route(
            method: "GET", template: "\(Route.base)/redactions", summary: "List the redactions of all conversations",
            roles: [.admin, .compliance, .integration], query: [cursor],
            answers: [.init(status: 200, note: "Those of the caller's divisions.", schema: .page(redaction))],
            handler: listAll),
    ]

    private static func redact(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v25, for: "redactions")
        let part = try part(in: request.body)
        let view = try await redactable(request, services)
        let redactor = Redactor(services.system)
        do {
            let isRepetition = view.transcript?.redactions.contains { $0.part == part } == true
            if !isRepetition {
                try await requireExisting(part, in: view, services)
                if let cause = try await HoldCoverage(services.system).cause(for: view.id) {
                    throw Problem.conflict("\(cause.explanation), so nothing can be redacted")
                }
                try await audit(part, of: view.id, request, services)
                if let number = part.number, part == .message(number) || part == .text(number) {
                    try await redactQuotations(of: number, in: view, services)
                }
            }
            let redacted = try await redactor.redact(part, of: view.id)
            try await secureAgainstRestores(redacted, services)
            let time = redacted.transcript?.redactions.first { $0.part == part }?.time
            return APIAnswer(200, body(Redaction(part, at: time ?? services.now), of: view.id))
        } catch let refusal as Redactor.Refusal {
            switch refusal {
            case .unknown: throw Problem.conflict("The conversation was erased")
            case .tooMany: throw Problem.conflict("The conversation is at its limit of \(Redaction.limit) redactions")
            }
        }
    }

    static func audit(
        _ part: Redaction.Part, of id: ConversationID, _ request: APIRequest, _ services: APIServices
    ) async throws {
        try await services.auditAttempt("redaction", "requested", id: id.key, part.noticeFields, by: request)
    }

    private static func part(in body: JSONValue) throws(Problem) -> Redaction.Part {
        let isText = body["only"]?.text != nil
        guard !isText || (body["file"]?.integer == nil && body["record"]?.text == nil) else {
            throw .invalid("/only", "is not allowed with file or record")
        }
        return switch (body["message"]?.integer, body["file"]?.integer, body["record"]?.text) {
        case (let number?, nil, nil): isText ? .text(UInt64(number)) : .message(UInt64(number))
        case (let number?, let index?, nil): .file(UInt64(number), index: UInt8(index))
        case (nil, nil, let name?) where name.wholeMatch(of: /[a-z]+\/[A-Za-z0-9_-]+/) != nil: .record(name)
        case (nil, nil, _?): throw .invalid("/record", "must be a kind and an id, such as note/7")
        case (nil, _, nil): throw .invalid("/message", "is required without record")
        default: throw .invalid("/record", "is not allowed with message or file")
        }
    }

    private static func requireExisting(
        _ part: Redaction.Part, in view: ConversationView, _ services: APIServices
    ) async throws {
        guard let number = part.number else { return }
        guard number <= view.transcript?.count ?? 0 else {
            throw Problem.invalid("/message", "is not a message of this conversation")
        }
        guard case .file(_, let index) = part else { return }
        let message = try await TranscriptReader(view, services.node).message(number)
        guard Int(index) < message?.content.attachments.count ?? 0 else {
            throw Problem.invalid("/file", "is not a file of message \(number)")
        }
    }

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        page([try await conversation(request, services)], next: nil, services)
    }

    private static func listAll(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (views, next) = try await Redactor(services.system)
            .conversations(after: request.query["cursor"] ?? "", limit: pageLength)
        return page(views.filter { request.principal.sees(division: $0.work.division) }, next: next, services)
    }

    private static func redactable(_ request: APIRequest, _ services: APIServices) async throws -> ConversationView {
        guard request.principal.roles.isDisjoint(with: officers) else {
            return try await conversation(request, services)
        }
        let view = try await ConversationAccess.view(request, services)
        guard request.principal.agentRights.redacts else {
            throw Problem.forbidden("You may not redact messages. Ask a supervisor")
        }
        return view
    }

    /// Returns the conversation in the request's path, if it is in one of the caller's divisions.
    static func conversation(_ request: APIRequest, _ services: APIServices) async throws -> ConversationView {
        let view = try await ConversationRoutes.view(named: request.parameter("id"), services)
        guard request.principal.sees(division: view.work.division) else {
            throw ConversationRoutes.missing(request.parameter("id"))
        }
        return view
    }

    private static func page(_ views: [ConversationView], next: String?, _ services: APIServices) -> APIAnswer {
        let items = views.flatMap { view in (view.transcript?.redactions ?? []).map { body($0, of: view.id) } }
        return APIAnswer(
            200, .fields(["items": .list(items), "nextCursor": next.map(JSONValue.text), "asOf": .time(services.now)]))
    }

    private static func body(_ redaction: Redaction, of id: ConversationID) -> JSONValue {
        var file: JSONValue?
        var record: JSONValue?
        if case .file(_, let index) = redaction.part { file = .integer(Int64(index)) }
        if case .record(let name) = redaction.part { record = .text(name) }
        return .fields([
            "conversation": .text(id.key), "message": redaction.part.number.map { .integer(Int64(clamping: $0)) },
            "file": file, "only": redaction.part.only.map(JSONValue.text), "record": record,
            "time": .time(redaction.time),
        ])
    }
}
