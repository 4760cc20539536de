import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The cluster's data with its retention periods, and the data that retention must keep.
enum RetentionRoutes {
    private static let roles = CustomerRoutes.officers + [.integration]
    private static let forEver = ArchiveRetention().age
    private static let customerLimit = 100
    private static let protection = "\(Route.base)/conversations/{id}/protection"
    private static let retention = "\(Route.base)/conversations/{id}/retention"
    private static let cursor = Route.QueryParameter(
        name: "cursor", schema: .identifier, note: "The last page's nextCursor.")
    private static let amount = Schema.integer(0...1 << 53)
    private static let customer = Schema.object(
        "HeldCustomer", [.required("id", .identifier), .required("identifiers", .list(Schema.anyText))])
    private static let conversation = Schema.object("HeldConversation", [.required("id", .identifier)])
    private static let transfer = Schema.object(
        "ProtectionTransfer",
        [
            .required("isAwaited", .flag),
            .required("revision", amount, "Rises when a restore adds conversations without their protections."),
        ])
    private static let storedData = Schema.object(
        "ClusterData",
        [
            .required("kind", Schema.anyText), .optional("count", amount),
            .optional("dueCount", amount, "The conversations that a period of `days` would delete now."),
            .required("bytes", amount, "An estimate, before compression."),
            .optional("retentionDays", amount, "Absent if the data does not expire."),
            .optional("setting", Schema.anyText, "The node's setting for the period."),
        ])

    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(Route.base)/legal-holds", summary: "List the customers under a legal hold",
            roles: roles, query: [cursor],
            answers: [
                .init(status: 200, note: "Includes the records that their holds cover.", schema: .page(customer))
            ],
            handler: customers),
        Route(
            method: "GET", template: "\(Route.base)/legal-holds/conversations",
            summary: "List the conversations and work items that retention keeps", roles: roles, query: [cursor],
            answers: [
                .init(status: 200, note: "Held or protected ones, and their tasks.", schema: .page(conversation))
            ],
            handler: conversations),
        Route(
            method: "PUT", template: protection, summary: "Exempt a conversation from retention", roles: roles,
            body: .empty, answers: [.init(status: 204, note: "An erasure still applies.", schema: nil)],
            handler: protect),
        Route(
            method: "DELETE", template: protection, summary: "End a conversation's exemption from retention",
            roles: roles, answers: [.init(status: 204, note: "It can expire.", schema: nil)], handler: protect),
        Route(
            method: "PUT", template: retention, summary: "Keep a conversation for a policy", roles: roles,
            body: .empty, answers: [.init(status: 204, note: "It is not listed as held.", schema: nil)],
            handler: retain),
        Route(
            method: "DELETE", template: retention, summary: "Stop keeping a conversation for a policy", roles: roles,
            answers: [.init(status: 204, note: "It can expire, unless it is held.", schema: nil)], handler: retain),
        Route(
            method: "GET", template: "\(Route.base)/legal-holds/protections",
            summary: "Read whether retention waits for the applications' protections", roles: roles,
            answers: [.init(status: 200, note: "Read it before sending the protections.", schema: transfer)],
            handler: protections),
        Route(
            method: "POST", template: "\(Route.base)/legal-holds/confirm-protections",
            summary: "Confirm that the applications have sent all their protections", roles: roles,
            query: [.init(name: "revision", schema: amount, note: "Refuse with 409 unless this one is current.")],
            body: .empty,
            answers: [.init(status: 204, note: "Retention no longer waits for them.", schema: nil)],
            handler: confirmProtections),
        Route(
            method: "GET", template: "\(Route.base)/storage", summary: "Read the cluster's data sizes and periods",
            roles: roles, query: [.init(name: "days", schema: .integer(1...36_500), note: "A period to preview.")],
            answers: [.init(status: 200, note: "For the replicas on this node.", schema: .page(storedData))],
            handler: storage),
    ]

    /// Returns the organization's periods, or this node's where it has none.
    static func periods(
        of organization: OrganizationSettings, _ services: APIServices
    ) -> (conversations: TimeSpan, journeys: TimeSpan) {
        let (own, node) = (organization.retentionPeriods, services.node.settings)
        return (own.endedEntities ?? node.history.retention ?? forEver, own.archive ?? node.retention.age)
    }

    private static func customers(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try requireAllDivisions(request, services)
        let after = request.query["cursor"] ?? ""
        let rest = try await LegalHolds(services.system).customers.filter { $0.key > after }
        let ids = Array(rest.prefix(customerLimit))
        var items: [JSONValue] = []
        for id in ids {
            guard let view = try await services.system.customer(id).view() else { continue }
            try await CustomerIndexRoutes.auditRead(of: [id], request, services)
            items.append(["id": .text(id.key), "identifiers": .list(view.identifiers.map { .text($0.value) })])
        }
        return page(items, next: rest.count > ids.count ? ids.last?.key : nil, services)
    }

    private static func conversations(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try requireAllDivisions(request, services)
        let after = request.query["cursor"] ?? ""
        let ids = try await LegalHolds(services.system).conversations().map(\.key).filter { $0 > after }.sorted()
            .prefix(KeyList.limit)
        return page(ids.map { ["id": .text($0)] }, next: ids.count == KeyList.limit ? ids.last : nil, services)
    }

    private static func protect(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v25, for: "the protection of conversations")
        try requireAllDivisions(request, services)
        let id = ConversationID(request.parameters["id"] ?? "")
        guard try await services.system.conversation(id).setProtection(request.method == "PUT") else {
            throw Problem.notFound("conversation '\(id.key)'")
        }
        return .noContent
    }

    private static func retain(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v26, for: "keeping conversations for a policy")
        try requireAllDivisions(request, services)
        let id = ConversationID(request.parameters["id"] ?? "")
        guard try await services.system.conversation(id).setRetention(request.method == "PUT") else {
            throw Problem.notFound("conversation '\(id.key)'")
        }
        return .noContent
    }

    private static func protections(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try requireAllDivisions(request, services)
        let list = try await services.system.erasures.pending()
        return APIAnswer(
            200,
            [
                "isAwaited": .flag(list.awaitsProtections),
                "revision": .integer(Int64(clamping: list.protectionRevision)),
            ])
    }

    private static func confirmProtections(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v25, for: "the protection of conversations")
        try requireAllDivisions(request, services)
        let revision = request.query["revision"].map { UInt64($0) ?? .max }
        guard try await services.system.erasures.confirmProtections(at: revision) else {
            throw Problem.conflict("A restore has added conversations since that revision; send the protections again")
        }
        return .noContent
    }

    private static func storage(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try requireAllDivisions(request, services)
        let figures = await services.node.storageFigures()
        let settings = services.node.settings
        func bytes(_ kinds: EntityKind...) -> Int { kinds.reduce(0) { $0 + (figures.resident[$1]?.bytes ?? 0) } }
        func count(_ kinds: EntityKind...) -> Int { kinds.reduce(0) { $0 + (figures.resident[$1]?.count ?? 0) } }
        let periods = periods(of: try await services.centre().organization.document, services)
        var due: Int?
        if let days = request.query["days"].flatMap({ Int64($0) }) {
            let preview = RetentionPeriods(endedEntities: .seconds(days * 86_400))
            due = try await services.node.expiredCount(under: LegalHolds(services.system).permit(for: preview))
        }
        let items = [
            item(
                "conversations", count: figures.evicted + count(.conversation, .workItem), due: due,
                bytes: figures.evictedBytes + bytes(.conversation, .workItem), periods.conversations,
                setting: "data.conversationDays"),
            item("journeys", bytes: figures.archiveBytes, periods.journeys, setting: "data.journeyDays"),
            item("feed", bytes: figures.feedBytes, settings.feedRetention, setting: "data.feedDays"),
            item(
                "customers", count: figures.idle[.customer, default: 0] + count(.customer),
                bytes: figures.idleBytes + bytes(.customer, .identifier, .keys, .thread)),
            item("held", bytes: figures.preservedBytes),
        ]
        return page(items, next: nil, services)
    }

    private static func item(
        _ kind: String, count: Int? = nil, due: Int? = nil, bytes: Int, _ period: TimeSpan = forEver,
        setting: String? = nil
    ) -> JSONValue {
        let days = period < forEver ? JSONValue.integer(period.milliseconds / 86_400_000) : Optional.none
        return .fields([
            "kind": .text(kind), "count": count.map { .integer(Int64($0)) }, "bytes": .integer(Int64(bytes)),
            "dueCount": due.map { .integer(Int64($0)) }, "retentionDays": days, "setting": setting.map(JSONValue.text),
        ])
    }

    private static func page(_ items: [JSONValue], next: String?, _ services: APIServices) -> APIAnswer {
        APIAnswer(
            200, .fields(["items": .list(items), "nextCursor": next.map(JSONValue.text), "asOf": .time(services.now)]))
    }

    private static func requireAllDivisions(_ request: APIRequest, _ services: APIServices) throws {
        guard !CustomerAccess(request.principal, services).isLimited else {
            throw Problem.forbidden("Retention needs a token for all divisions")
        }
    }
}
