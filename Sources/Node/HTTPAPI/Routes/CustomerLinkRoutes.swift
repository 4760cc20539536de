import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Links a conversation to a customer, confirms an unverified link, and corrects or undoes a link.
enum CustomerLinkRoutes {
    private static let path = "\(Route.base)/conversations/{id}/customer"
    private static let roles: [Role] = [.admin, .supervisor, .integration, .agent]
    private static let input = Schema.object(
        "CustomerLinkInput",
        [
            .required("customer", .identifier),
            .optional("unverified", .flag, "True if the person has only claimed to be this customer."),
            .optional("basis", IdentityBasis.schema, "How the person is known. Default: agent, or integration."),
            .optional("replaces", .identifier, "Corrects a verified link: the customer who is linked by mistake."),
        ])

    static let routes: [Route] = [
        Route(
            method: "PUT", template: path, summary: "Link a conversation to a customer", roles: roles,
            body: .json(input),
            answers: [
                .init(status: 200, note: "Linked. This confirms or replaces an unverified link.", schema: .conversation)
            ], handler: link),
        Route(
            method: "DELETE", template: path, summary: "Undo the link between a conversation and its customer",
            roles: roles,
            answers: [.init(status: 200, note: "The conversation has no customer.", schema: .conversation)],
            handler: unlink),
    ]

    private static func link(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = try await ConversationAccess(request, services)
        let customer = try await access.customers(request, services).find(request.body["customer"]?.text ?? "").id
        if request.body["unverified"]?.flag == false { try services.require(.v25, for: "verifying customer links") }
        try await checkCorrection(access, request, services)
        let view = try await link(access.conversation.view, to: customer, request, services)
        return APIAnswer(200, ConversationBody(view, services).body)
    }

    /// Refuses the request's `replaces` unless the caller may undo the verified link that it names.
    static func checkCorrection(
        _ access: ConversationAccess, _ request: APIRequest, _ services: APIServices
    )
        async throws
    {
        guard let replaced = request.body["replaces"]?.text else { return }
        try services.require(.v25, for: "correcting customer links")
        guard try !basis(of: request, services).isClaim else {
            throw Problem.invalid("/unverified", "cannot be true in a correction")
        }
        guard let linked = access.conversation.view.work.verifiedCustomer, linked.key == replaced else { return }
        try await requireRemovable(CustomerGroup(of: linked, services.system), access, request, services)
    }

    private static func basis(of request: APIRequest, _ services: APIServices) throws -> IdentityBasis {
        if let stated = try IdentityBasis.stated(in: "basis", flag: "unverified", request, services) { return stated }
        if request.body["unverified"]?.flag == true { return .claim }
        return request.principal.roles.contains(.integration) ? .integration : .agent
    }

    private static func requireRemovable(
        _ group: CustomerGroup?, _ access: ConversationAccess, _ request: APIRequest, _ services: APIServices
    ) async throws {
        try await access.requireCustomerEditing(request, services)
        if let group, try await HoldCoverage(services.system).isHeld(group.primary.id) {
            throw Problem.conflict("The customer is under a legal hold")
        }
    }

    /// Links the conversation, in place of a claimed customer or of the one that the request `replaces`.
    static func link(
        _ before: ConversationView, to wanted: CustomerID, _ request: APIRequest, _ services: APIServices
    ) async throws -> ConversationView {
        var customer = wanted
        let basis = try basis(of: request, services)
        let isClaim = basis.isClaim
        if !isClaim, services.node.format >= .v25, let current = before.work.identification.customer,
            current != customer, before.work.isUnverified || current.key == request.body["replaces"]?.text
        {
            let group = try await CustomerGroup(of: current, services.system)
            if group?.members.contains(where: { $0.id == customer }) == true {
                customer = current
            } else {
                _ = try await remove(current, of: group, from: before, request, services)
            }
        }
        if before.work.identification.customer == nil {
            try await LegalHoldRoutes.preserve(before.id, linkingTo: customer, services)
        }
        if !isClaim, !request.principal.isApplications, before.work.verifiedCustomer != customer {
            try await services.accesses.note(.linked, of: [customer], by: request, services)
        }
        let linked =
            if services.node.format >= .v26 {
                try await services.system.conversation(before.id).link(to: customer, by: basis)
            } else if isClaim {
                try await claim(customer, for: before, services)
            } else {
                try await services.system.conversation(before.id).identify(as: customer)
            }
        guard let view = linked else { throw ConversationRoutes.missing(before.id.key) }
        guard view.work.identification.customer == customer else {
            throw Problem.conflict(
                view.work.identification.customer == nil && view.work.ignoresClaims
                    ? "The conversation's link was undone, so it accepts only a verified one"
                    : "The conversation belongs to another customer")
        }
        return view
    }

    /// Before format 25 the mark is an attribute, which can change only until an agent is connected.
    private static func claim(
        _ customer: CustomerID, for view: ConversationView, _ services: APIServices
    ) async throws -> ConversationView? {
        let conversation = services.system.conversation(view.id)
        if services.node.format < .v25 {
            guard view.work.identification.customer == nil else { return view }
            // The link keeps the mark, because these formats cannot confirm one.
            if try await conversation.change(ConversationChange(attributes: view.work.markedAttributes)) == .done {
                return try await conversation.identify(as: customer)
            }
            try services.require(.v25, for: "an unverified link of a connected or ended conversation")
        }
        return try await conversation.claim(toBe: customer)
    }

    private static func unlink(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let access = try await ConversationAccess(request, services)
        try services.require(.v25, for: "undoing customer links")
        let view = access.conversation.view
        guard let customer = view.work.identification.customer else { return APIAnswer(200, access.conversation.body) }
        let group = try await CustomerGroup(of: customer, services.system)
        if !view.work.isUnverified { try await requireRemovable(group, access, request, services) }
        let unlinked = try await remove(customer, of: group, from: view, request, services)
        return APIAnswer(200, ConversationBody(unlinked, services).body)
    }

    /// Also drops the customer's identifiers if the person only claimed them, so that nothing is sent to them.
    private static func remove(
        _ customer: CustomerID, of group: CustomerGroup?, from view: ConversationView, _ request: APIRequest,
        _ services: APIServices
    ) async throws -> ConversationView {
        try await LegalHoldRoutes.preserve(view.id, services)
        try await services.accesses.note(.unlinked, of: [customer], by: request, services)
        let held = view.work.isUnverified ? group?.whole.identifiers ?? [] : []
        let claimed = view.work.customer.filter { given in
            guard let kind = CustomerIdentifier.Kind(rawValue: given.name),
                let identifier = try? CustomerIdentifier(kind, normalizing: given.value)
            else { return false }
            return held.contains(identifier) || identifier.otherSpellings.contains(where: held.contains)
        }
        let conversation = services.system.conversation(view.id)
        guard let unlinked = try await conversation.unlink(from: customer, dropping: claimed.map(\.name)) else {
            throw ConversationRoutes.missing(view.id.key)
        }
        return unlinked
    }
}
