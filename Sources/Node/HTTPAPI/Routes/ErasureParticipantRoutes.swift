import Cluster
import ContactCentre
internal import JSONDocuments
import Logging
import Primitives
import Routing

/// The systems outside the cluster that must confirm each erasure.
enum ErasureParticipantRoutes {
    private static let path = "\(Route.base)/erasure-participants"
    private static let participant = Schema.object(
        "ErasureParticipant",
        [
            .required("id", .identifier),
            .required("owner", Schema.anyText, "The subject of the token that registered it."),
            .required("unconfirmed", .list(.identifier), "The erasures that wait for it, oldest first."),
        ])
    private static let erasedCustomer = Schema.object(
        "ErasedCustomer",
        [
            .required("id", .identifier),
            .required("identifiers", .list(Schema.anyText), "Also in their other spellings."),
            .required(
                "requestedAt", .time, "What has arrived under the identifiers since then can be a new customer's."),
        ])

    static let routes = [
        Route(
            method: "GET", template: path, summary: "List the systems that must confirm erasures",
            roles: [.admin, .compliance],
            answers: [
                .init(
                    status: 200, note: "All participants.",
                    schema: .object("ErasureParticipantList", [.required("items", .list(participant))]))
            ], handler: list),
        Route(
            method: "PUT", template: "\(path)/{id}", summary: "Make erasures wait for a system's confirmation",
            roles: [.admin, .integration], body: .empty,
            answers: [.init(status: 200, note: "The new or existing registration.", schema: participant)],
            handler: register),
        Route(
            method: "DELETE", template: "\(path)/{id}", summary: "Stop waiting for a system's confirmation",
            roles: [.admin], answers: [.init(status: 204, note: "No erasure waits for it any more.", schema: nil)],
            handler: unregister),
        Route(
            method: "POST", template: "\(path)/{id}/confirm", summary: "Confirm that a system has erased its data",
            roles: [.admin, .integration],
            body: .json(.object("ErasureConfirmation", [.required("erasure", .identifier, "The operation's id.")])),
            answers: [.init(status: 204, note: "The erasure does not wait for this system.", schema: nil)],
            handler: confirm),
        Route(
            method: "GET", template: "\(path)/{id}/erasures/{erasureId}",
            summary: "Read an erasure that waits for a system", roles: [.admin, .integration],
            answers: [.init(status: 200, note: "For a participant that missed its events.", schema: .erasure)],
            handler: unconfirmed),
        Route(
            method: "GET", template: "\(path)/{id}/customers",
            summary: "List the identifiers of erased customers until their erasure is confirmed",
            roles: [.admin, .integration], query: [CustomerIndexRoutes.ids, CustomerIndexRoutes.cursor],
            otherProblems: [422],
            answers: [.init(status: 200, note: "A customer can occur more than once.", schema: .page(erasedCustomer))],
            handler: erasedCustomers),
    ]

    private static func erasedCustomers(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = try id(request, services)
        try services.require(.v25, for: "the identifiers of erased customers")
        let named = try CustomerIndexRoutes.named(in: request)?.map { CustomerID($0) }
        let reply = try await services.system.erasures.retained(of: named ?? [], after: request.query["cursor"] ?? "")
        guard let participant = reply.participants.first(where: { $0.id == id }) else { throw missing(id) }
        guard participant.owner == request.principal.subject, request.principal.sees(division: Principal.allDivisions)
        else {
            throw Problem.forbidden(
                "Only the subject that registered '\(id)' can read this, with a token for all divisions")
        }
        let entries = named == [] ? [] : reply.retained
        try await CustomerIndexRoutes.auditRead(of: entries.map(\.customer), request, services)
        let items = entries.map { entry -> JSONValue in
            let spellings = entry.identifiers + entry.identifiers.flatMap(\.otherSpellings)
            let asked = reply.erasures.first { $0.number == entry.erasure }?.asked ?? services.now
            return [
                "id": .text(entry.customer.key), "requestedAt": .time(asked),
                "identifiers": .list(spellings.map { .text($0.value) }),
            ]
        }
        let next: String? = named == nil ? entries.map(\.customer.key).max() : nil
        return APIAnswer(
            200, .fields(["items": .list(items), "nextCursor": next.map(JSONValue.text), "asOf": .time(services.now)]))
    }

    private static func unconfirmed(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = try id(request, services)
        guard request.principal.divisions == nil,
            let erasure = try await CustomerRoutes.erasure(request.parameter("erasureId"), services),
            erasure["awaiting"]?.list?.contains(.text(id)) == true
        else { throw Problem.notFound("such erasure that waits for '\(id)'") }
        return APIAnswer(200, erasure)
    }

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let participants = try await services.system.erasures.pending().participants
        return APIAnswer(200, ["items": .list(participants.map(view))])
    }

    private static func register(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (id, owner) = (try id(request, services), request.principal.subject)
        guard request.principal.sees(division: Principal.allDivisions) else {
            throw Problem.forbidden("A participant needs a token for all divisions, because erasures span them")
        }
        // Participants repeat their registration, which changes nothing.
        if try await !services.system.erasures.pending().participants.contains(where: { $0.id == id }) {
            try await services.auditAttempt("erasureParticipant", "registrationRequested", id: id, by: request)
        }
        let reply = try await services.system.erasures.register(id, owner: owner)
        guard let participant = reply.participants.first else {
            throw Problem.conflict("There can be at most \(ErasureParticipant.limit) erasure participants")
        }
        guard participant.owner == owner else { throw Problem.conflict("Another subject has registered '\(id)'") }
        return APIAnswer(200, view(participant))
    }

    private static func unregister(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = try id(request, services)
        try await services.auditAttempt("erasureParticipant", "removalRequested", id: id, by: request)
        guard let removed = try await services.system.erasures.unregister(id) else {
            throw missing(id)
        }
        services.logger.notice(
            "an erasure participant was unregistered",
            metadata: [
                "tandem.participant": "\(id)", "tandem.unconfirmed": "\(removed.unconfirmed.count)",
                "tandem.by": "\(request.principal.subject)",
            ])
        return .noContent
    }

    private static func confirm(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (id, owner) = (try id(request, services), request.principal.subject)
        guard let number = request.body["erasure"]?.text.flatMap(Erasure.number(named:)) else {
            throw Problem.invalid("/erasure", "must be the id of an erasure, such as erasure-1")
        }
        let reply = try await services.system.erasures.confirm(number, participant: id, owner: owner)
        guard let participant = reply.participants.first else { throw missing(id) }
        guard participant.owner == owner else {
            throw Problem.forbidden("Only the subject that registered '\(id)' can confirm for it")
        }
        guard !reply.erasures.contains(where: \.stage.isPending) else {
            throw Problem.conflict("The cluster may still find conversations; confirm after the event erasure.purged")
        }
        return .noContent
    }

    private static func id(_ request: APIRequest, _ services: APIServices) throws -> String {
        try services.require(.v24, for: "the confirmation of erasures")
        guard request.parameter("id").isIdentifier else {
            throw Problem.malformed("A participant's id must be 1 to 64 letters, digits, '.', '_' or '-'")
        }
        return request.parameter("id")
    }

    private static func missing(_ id: String) -> Problem { .notFound("erasure participant '\(id)'") }

    private static func view(_ participant: ErasureParticipant) -> JSONValue {
        [
            "id": .text(participant.id), "owner": .text(participant.owner),
            "unconfirmed": .list(participant.unconfirmed.map { .text(Erasure.name(of: $0)) }),
        ]
    }
}
