import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Legal holds. They have routes of their own, so that the reason reaches neither agents nor the customer's export.
enum LegalHoldRoutes {
    private static let path = "\(CustomerRoutes.one)/legal-hold"
    private static let declaration = "\(CustomerRoutes.one)/different-from/{other}"
    private static let attemptLimit = 10
    private static let sharer = Schema.object(
        "HoldSharer",
        [
            .optional("customer", .identifier, "Absent if the caller may not see it."),
            .required("identifier", Schema.anyText, "An address, number, handle or external id that both have."),
            .required("hasHold", .flag), .optional("reason", Schema.anyText, "That of its hold."),
            .required("isDifferent", .flag, "Declared another person, so neither's hold covers the other."),
        ])
    private static let coverage = Schema.object(
        "ConversationHold",
        [
            .required("active", .flag), .optional("cause", .choice(HoldCoverage.Cause.allCases.map(\.rawValue))),
            .optional("isProtected", .flag, "True if a protection exempts it from retention."),
        ])
    private static let schema = Schema.object(
        "LegalHold",
        [
            .required("active", .flag, "Whether it has a hold, or a sharer's hold covers it."),
            .optional("reason", Schema.anyText, "That of its own hold."), .optional("placedBy", Schema.anyText),
            .optional("placedAt", .time), .optional("erasure", .identifier, "The customer's erasure in progress."),
            .optional("sharers", .list(sharer), "The records with a common identifier, if either side has a hold."),
        ])

    static let routes: [Route] = [
        Route(
            method: "GET", template: path, summary: "Read a customer's legal hold", roles: CustomerRoutes.officers,
            answers: [.init(status: 200, note: "The hold of any of the merged records.", schema: schema)], handler: read
        ),
        Route(
            method: "PUT", template: path, summary: "Block a customer's erasure and expiry",
            roles: CustomerRoutes.officers,
            body: .json(.object("LegalHoldInput", [.required("reason", .text(1...500))])),
            answers: [.init(status: 200, note: "All merged records have the hold.", schema: schema)], handler: place),
        Route(
            method: "DELETE", template: path, summary: "Release a legal hold", roles: CustomerRoutes.officers,
            answers: [.init(status: 204, note: "The customer can be erased.", schema: nil)], handler: release),
        Route(
            method: "PUT", template: declaration, summary: "Declare that two customers are different people",
            roles: CustomerRoutes.officers, body: .empty, otherProblems: [409],
            answers: [.init(status: 204, note: "Neither's hold covers the other. Needs version floor 4.", schema: nil)],
            handler: declare),
        Route(
            method: "DELETE", template: declaration, summary: "Withdraw the declaration that they are different people",
            roles: CustomerRoutes.officers,
            answers: [.init(status: 204, note: "A common identifier extends a hold again.", schema: nil)],
            handler: withdraw),
        Route(
            method: "GET", template: "\(Route.base)/conversations/{id}/legal-hold",
            summary: "Read whether a legal hold covers a conversation or work item",
            roles: CustomerRoutes.officers + [.integration],
            answers: [.init(status: 200, note: "A protection is no hold.", schema: coverage)],
            handler: readConversation),
    ]

    private static func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let group = try await CustomerRoutes.group(request, services)
        let erasure = try await erasure(of: group, services)
        let sharers = try await HoldCoverage(services.system).sharers(of: group)
        return try await response(group.legalHold, sharers: sharers, erasure: erasure, request, services)
    }

    private static func readConversation(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let view = try await RedactionRoutes.conversation(request, services)
        let cause = try await HoldCoverage(services.system).cause(for: view.id)
        return APIAnswer(
            200,
            .fields([
                "active": .flag(cause != nil), "cause": cause.map { .text($0.rawValue) },
                "isProtected": view.work.isProtected ? .flag(true) : Optional.none,
            ]))
    }

    /// Keeps a conversation under the holds that cover it. Call it before its link or its addresses change.
    static func preserve(
        _ id: ConversationID, linkingTo customer: CustomerID? = nil, _ services: APIServices
    )
        async throws
    {
        do { try await HoldCoverage(services.system).preserve(id, linkingTo: customer) } catch is FormatUnavailable {
            throw Problem.conflict("The conversation is under a legal hold, so this change needs version floor 4")
        }
    }

    /// Throws if merging or separating the two customers would take a record out of a hold.
    static func refuseRegrouping(
        _ primary: CustomerID, _ other: CustomerID, isMerge: Bool, _ services: APIServices
    ) async throws {
        let coverage = HoldCoverage(services.system)
        if isMerge, try await coverage.forbidsMerging(primary, with: other) {
            throw Problem.conflict(
                "The merge would end a legal hold on a record that one of them was declared different from, or on "
                    + "themselves. An administrator must first withdraw that declaration")
        }
        if !isMerge, try await coverage.forbidsSeparating(other, from: primary) {
            throw Problem.conflict(
                "A legal hold covers these records through their merge. An administrator must first place a hold on "
                    + "the merged customer, which each record then keeps")
        }
    }

    /// Throws a problem that explains the hold, if one covers anything that the erasure would delete.
    static func refuseErasure(
        of group: CustomerGroup, keepsConversations: Bool, _ request: APIRequest, _ services: APIServices
    ) async throws {
        if let hold = group.legalHold { throw Problem.conflict("The customer is under a legal hold: \(hold.reason)") }
        // The erasure waits for unreadable data and names it. It checks all holds again before it deletes anything.
        do { try await refuseIfCovered(group, request, services) } catch is UnreadableEntity { return }
        guard !keepsConversations, let id = try? await HoldCoverage(services.system).heldConversation(erasedWith: group)
        else { return }
        throw Problem.conflict("Another customer's legal hold covers \(id), which this erasure would delete")
    }

    private static func refuseIfCovered(
        _ group: CustomerGroup, _ request: APIRequest, _ services: APIServices
    ) async throws {
        for sharer in try await HoldCoverage(services.system).sharers(of: group) {
            guard let hold = sharer.extendedHold else { continue }
            let isVisible = try await CustomerAccess(request.principal, services).sees(sharer.group.primary)
            let other = isVisible ? "\(sharer.group.primary.id)" : "a customer of another division"
            throw Problem.conflict(
                "The customer shares \(sharer.identifier.value) with \(other), who is under a legal hold"
                    + (isVisible ? ": \(hold.reason)" : "")
                    + ". It covers both until they are declared different people")
        }
    }

    private static func place(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v24, for: "legal holds")
        let group = try await CustomerRoutes.group(request, services)
        guard try await erasure(of: group, services) == nil else {
            throw Problem.conflict("The erasure of this customer has already begun")
        }
        if group.legalHold != nil { try await requireAllDivisions(of: group, request, services) }
        let hold = LegalHold(
            reason: request.body["reason"]?.text ?? "", author: request.principal.subject, time: services.now)
        try await store(hold, in: group, request, services)
        // The driver of any later erasure sees the hold. One that began since the first check may not have.
        guard try await erasure(of: group, services) == nil else {
            throw Problem.conflict(
                "An erasure began at the same time", state: "The hold pauses it, but data may already be erased")
        }
        // The hold is stored, so a failed look-up must not fail the request.
        let sharers = try? await HoldCoverage(services.system).sharers(of: group)
        return try await Problem.afterChange {
            try await response(hold, sharers: sharers ?? [], erasure: nil, request, services)
        }
    }

    private static func release(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let group = try await CustomerRoutes.group(request, services)
        try await requireAllDivisions(of: group, request, services)
        if group.legalHold == nil {
            try await refuseIfCovered(group, request, services)
        } else {
            try await store(nil, in: group, request, services)
        }
        return .noContent
    }

    private static func declare(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        try services.require(.v26, for: "declaring customers different people")
        let (group, other) = try await pair(request, services)
        let id = CustomerID(request.parameter("id"))
        let otherID = CustomerID(request.parameter("other"))
        guard group.primary.id != other.primary.id else {
            throw Problem.conflict("They are the same customer, or are merged. Unmerge them first")
        }
        try await services.accesses.note(.declaredDifferent, of: [id, otherID], by: request, services)
        try await update(id, services) { profile in
            guard !profile.differentFrom.contains(otherID) else { return }
            guard profile.differentFrom.count < CustomerProfile.differentLimit else {
                throw Problem.conflict(
                    "\(id) has \(CustomerProfile.differentLimit) declarations. Make this one on \(otherID) instead")
            }
            profile.differentFrom.append(otherID)
        }
        return .noContent
    }

    private static func withdraw(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (group, other) = try await pair(request, services)
        for (own, others) in [(group, other), (other, group)] {
            let ids = others.members.map(\.id)
            for member in own.members where member.profile.differentFrom.contains(where: ids.contains) {
                let named = member.profile.differentFrom.filter(ids.contains)
                try await services.accesses.note(.declarationWithdrawn, of: [member.id] + named, by: request, services)
                try await update(member.id, services) { $0.differentFrom.removeAll(where: ids.contains) }
            }
        }
        return .noContent
    }

    /// Returns the two customers in the path. A declaration acts like a release, so it needs all their divisions.
    private static func pair(
        _ request: APIRequest, _ services: APIServices
    ) async throws -> (CustomerGroup, CustomerGroup) {
        let group = try await CustomerRoutes.group(request, services)
        let other = try await CustomerRoutes.group(request, services, parameter: "other")
        for one in [group, other] { try await requireAllDivisions(of: one, request, services) }
        return (group, other)
    }

    private static func requireAllDivisions(
        of group: CustomerGroup, _ request: APIRequest, _ services: APIServices
    ) async throws {
        guard try await CustomerAccess(request.principal, services).seesAll(of: group.members) else {
            throw Problem.forbidden("The customer also belongs to another division, and the hold covers all of them")
        }
    }

    /// Writes to every record, so that undoing a merge cannot free one of them.
    private static func store(
        _ hold: LegalHold?, in group: CustomerGroup, _ request: APIRequest, _ services: APIServices
    ) async throws {
        let ids = group.members.map(\.id)
        try await services.accesses.note(hold == nil ? .holdReleased : .holdPlaced, of: ids, by: request, services)
        for id in ids { try await update(id, services) { $0.legalHold = hold } }
    }

    private static func update(
        _ id: CustomerID, _ services: APIServices, _ change: (inout CustomerProfile) throws -> Void
    ) async throws {
        let customer = services.system.customer(id)
        for _ in 0..<attemptLimit {
            guard let view = try await customer.view() else { throw CustomerRoutes.missing(id.key) }
            var profile = view.profile
            try change(&profile)
            let reply = try await customer.update(profile, identifiers: view.identifiers, ifRevision: view.revision)
            if case .view = reply { return }
        }
        throw Problem.conflict("Other requests keep changing this customer", state: "Repeat the request")
    }

    private static func erasure(of group: CustomerGroup, _ services: APIServices) async throws -> Erasure? {
        let ids = Set(group.members.map(\.id))
        return try await services.system.erasures.pending().erasures.first { !ids.isDisjoint(with: $0.customers) }
    }

    private static func response(
        _ hold: LegalHold?, sharers: [HoldCoverage.Sharer], erasure: Erasure?, _ request: APIRequest,
        _ services: APIServices
    ) async throws -> APIAnswer {
        var items: [JSONValue] = []
        for sharer in sharers where hold != nil || sharer.group.legalHold != nil {
            let isVisible = try await CustomerAccess(request.principal, services).sees(sharer.group.primary)
            let shown = isVisible ? sharer.group : nil
            items.append(
                .fields([
                    "customer": shown.map { .text($0.primary.id.key) }, "identifier": .text(sharer.identifier.value),
                    "hasHold": .flag(sharer.group.legalHold != nil), "isDifferent": .flag(sharer.isDifferent),
                    "reason": shown?.legalHold.map { .text($0.reason) },
                ]))
        }
        let isActive = hold != nil || sharers.contains { $0.extendedHold != nil }
        return APIAnswer(
            200,
            .fields([
                "active": .flag(isActive), "reason": hold.map { .text($0.reason) },
                "placedBy": hold.map { .text($0.author) }, "placedAt": .time(hold?.time),
                "erasure": erasure.map { .text(Erasure.name(of: $0.number)) },
                "sharers": items.isEmpty ? Optional.none : .list(items),
            ]))
    }
}

extension HoldCoverage.Cause {
    /// A sentence without its full stop. It leaves out the hold's reason, which agents must not see.
    var explanation: String {
        switch self {
        case .customer: "The customer is under a legal hold"
        case .sharedIdentifier: "The customer shares an address, number or id with one who is under a legal hold"
        case .address: "The conversation has the address or number of a customer who is under a legal hold"
        case .source: "The task comes from a conversation that is under a legal hold"
        case .earlierLink: "The conversation stays under the legal hold that covered it before its customer changed"
        }
    }
}
