import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Customers, with their identifiers and profiles (CE05).
enum CustomerRoutes {
    private static let all = "\(Route.base)/customers"
    static let one = "\(all)/{id}"
    static let roles: [Role] = [.admin, .supervisor, .integration]
    static let readers = roles + [.compliance]
    private static let changeTries = 10
    private static let dryRun = Route.QueryParameter(
        name: "dryRun", schema: .choice(["true", "false"]), note: "Only checks the request, and changes nothing.")
    private static let checked = Route.Answer(status: 204, note: "With dryRun: it would succeed.", schema: nil)

    static let identifierQuery = CustomerIdentifier.Kind.allCases.map {
        Route.QueryParameter(
            name: $0.rawValue, schema: .text(1...CustomerIdentifier.longest),
            note: "Customers with this identifier.")
    }
    static let oneIdentifier = Route.QueryRule(
        names: CustomerIdentifier.Kind.allCases.map(\.rawValue), note: "Exactly one identifier.",
        keywords: ["minProperties": 1, "maxProperties": 1], isRequired: true)

    static let routes: [Route] = [
        Route(
            method: "POST", template: all, summary: "Create a customer", roles: roles, query: [dryRun],
            body: .json(.customer),
            answers: [.init(status: 201, note: "Created and committed.", schema: .customerView), checked],
            handler: create),
        Route(
            method: "GET", template: all, summary: "Find customers by an identifier", roles: readers,
            query: identifierQuery, queryRule: oneIdentifier,
            answers: [.init(status: 200, note: "All customers with the identifier.", schema: .page(.customerView))],
            handler: list),
        Route(
            method: "POST", template: "\(all)/resolve", summary: "Resolve identifiers to a customer", roles: roles,
            body: .json(.contact),
            answers: [.init(status: 200, note: "The customer, if exactly one matches.", schema: .resolvedCustomer)],
            handler: resolve),
        Route(
            method: "GET", template: one, summary: "Read a customer", roles: readers,
            query: [
                .init(name: "merged", schema: .choice(["true", "false"]), note: "False: only this record's data.")
            ],
            isConditional: true,
            answers: [.init(status: 200, note: "The customer.", schema: .customerView)]
        ) { request, services in
            let view = try await find(request.parameter("id"), request, services)
            // A merged record is returned alone; the primary record is returned together with those merged into it.
            let isAlone = view.merged.isEmpty || request.query["merged"] == "false"
            let group = isAlone ? nil : try await CustomerGroup(of: view.id, services.system)
            try await services.accesses.note(.read, of: (group?.members ?? [view]).map(\.id), by: request, services)
            return APIAnswer(200, CustomerBody.view(group?.whole ?? view, at: services.now)).tagged(view.revision)
        },
        Route(
            method: "PATCH", template: one, summary: "Change a customer", roles: roles, query: [dryRun],
            body: .json(.customer), isConditional: true,
            answers: [
                .init(
                    status: 200, note: "Changed. Lists other than consents are replaced whole.", schema: .customerView),
                checked,
            ],
            handler: change),
        Route(
            method: "POST", template: "\(one)/merge", summary: "Merge another customer into this one",
            roles: roles,
            body: .json(.object("MergeInput", [.required("customer", .identifier, "The duplicate customer.")])),
            answers: [.init(status: 200, note: "The merged customer.", schema: .customerView)]
        ) { try await merge($0, $1, isMerge: true) },
        Route(
            method: "POST", template: "\(one)/unmerge", summary: "Separate a merged customer from this one",
            roles: roles, body: .json(.object("UnmergeInput", [.required("customer", .identifier)])),
            answers: [.init(status: 200, note: "Each record has its own data again.", schema: .customerView)]
        ) { try await merge($0, $1, isMerge: false) },
    ]

    private static func create(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        if request.query[dryRun.name] == "true" { return try await check(request, over: nil, services) }
        let country = try await services.rules().country()
        let view = try await create(
            newID(for: request), in: divisions(request, services), country: country, request, services)
        return APIAnswer(201, CustomerBody.view(view, at: services.now)).tagged(view.revision)
            .with("Location", "\(all)/\(view.id)").warningOfAssumedNumbers(in: request, country: country)
    }

    /// Refuses the body as the creation of a customer would, or the change of this one.
    private static func check(
        _ request: APIRequest, over before: CustomerView?, _ services: APIServices
    ) async throws -> APIAnswer {
        if let before { _ = try request.expectedVersion(current: before.revision) }
        let country = try await services.rules().country()
        let (_, identifiers) = try CustomerBody.read(request.body, over: before, country: country, at: services.now)
        _ = try divisions(request, current: before?.profile.divisions, services)
        try await writing(request, services) {
            try await CustomerWriter(before?.id ?? newID(for: request), services.system)
                .check(identifiers, replacing: before?.identifiers ?? [])
        }
        return .noContent
    }

    /// Returns the same id for each repetition of a request with an idempotency key.
    static func newID(for request: APIRequest) -> CustomerID {
        let source = request.idempotencyKey.map {
            "\(request.principal.subject.utf8.count) \(request.principal.subject) \($0)"
        }
        return CustomerID(IDFormat.customer.name(of: source))
    }

    /// Creates the customer in the request's body.
    static func create(
        _ id: CustomerID, in divisions: [String], country: String?, _ request: APIRequest, _ services: APIServices
    ) async throws -> CustomerView {
        var (profile, identifiers) = try CustomerBody.read(request.body, country: country, at: services.now)
        profile.divisions = divisions
        let view = try await writing(request, services) {
            try await CustomerWriter(id, services.system)
                .create(profile, identifiers: identifiers, in: request.context(keyed: true))
        }
        // A late retry returns data that others have added since, so it is authorized and audited as a read.
        if view.revision > 1 || !view.history.events.isEmpty {
            _ = try await find(id.key, request, services)
            try await services.accesses.note(.read, of: [id], by: request, services)
        }
        return view
    }

    /// Turns the refusal of a write into a problem.
    private static func writing<Reply>(
        _ request: APIRequest, _ services: APIServices, _ write: () async throws -> Reply
    ) async throws -> Reply {
        do { return try await write() } catch let refusal as CustomerWriter.Refusal {
            switch refusal {
            case .taken(let identifier, let holder):
                let isVisible = try await CustomerAccess(request.principal, services).sees(holder)
                let whose = isVisible ? "the customer \(holder.id)" : "a customer of another division"
                throw Problem.conflict("The external id \(identifier.value) belongs to \(whose)")
            case .unavailable(let identifier):
                throw Problem.notExecuted("\(identifier.value) cannot be reserved for the customer right now")
            case .carriesHold(let identifier):
                throw Problem.conflict(
                    "A legal hold covers the customer and all data with \(identifier.value), so that cannot be removed")
            case .crowded(let identifier):
                throw Problem.conflict("\(IdentifierState.sharerLimit) customers already have \(identifier.value)")
            }
        }
    }

    /// Returns the `divisions` of a new customer, or of one that had `current` before.
    private static func divisions(
        _ request: APIRequest, current: [String]? = nil, _ services: APIServices
    ) throws -> [String] {
        let own = request.principal.divisions
        guard let named = request.body["divisions"]?.list?.compactMap(\.text).sorted() else {
            guard current == nil, services.node.format >= .v24, let own else { return current ?? [] }
            guard own.count <= CustomerProfile.divisionLimit else {
                throw Problem.invalid(
                    "/divisions", "is required with a token of more than \(CustomerProfile.divisionLimit) divisions")
            }
            return own.sorted()
        }
        if !named.isEmpty { try services.require(.v24, for: "a customer's divisions") }
        guard let own, named != current else { return named }
        guard current == nil else {
            throw Problem.forbidden("Changing a customer's divisions needs a token for all divisions")
        }
        guard own.isSuperset(of: named) else { throw Problem.invalid("/divisions", "must be among your own divisions") }
        return named
    }

    static func find(_ text: String, _ request: APIRequest, _ services: APIServices) async throws -> CustomerView {
        try await CustomerAccess(request.principal, services).find(text)
    }

    /// Returns the customer in the request's path, with the records that are merged with it.
    static func group(
        _ request: APIRequest, _ services: APIServices, parameter: String = "id"
    ) async throws -> CustomerGroup {
        let id = try await find(request.parameter(parameter), request, services).id
        guard let group = try await CustomerGroup(of: id, services.system) else { throw missing(id.key) }
        return group
    }

    static func missing(_ text: String) -> Problem { .notFound("customer '\(text.prefix(64))'") }

    private static func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        let found = try await holders(request, CustomerAccess(request.principal, services), services)
        try await services.accesses.note(.found, of: found.map(\.id), by: request, services)
        return .page(found.map { CustomerBody.view($0, at: services.now) }, nil, asOf: began)
    }

    /// Returns the visible customers who have the one identifier in the request's query.
    static func holders(
        _ request: APIRequest, _ access: CustomerAccess, _ services: APIServices
    ) async throws -> [CustomerView] {
        let asked = CustomerIdentifier.Kind.allCases.filter { request.query[$0.rawValue] != nil }
        guard asked.count == 1, let kind = asked.first, let text = request.query[kind.rawValue] else {
            throw Problem.malformed(
                "Customers are found by one of \(CustomerIdentifier.Kind.allCases.map(\.rawValue).joined(separator: ", "))"
            )
        }
        let identifiers = try searchKeys(kind, text, country: try await services.rules().country())
        return try await holders(of: identifiers, access, services)
    }

    static func holders(
        of identifiers: [CustomerIdentifier], _ access: CustomerAccess, _ services: APIServices
    ) async throws -> [CustomerView] {
        var found: [CustomerView] = []
        for identifier in identifiers {
            for holder in try await services.system.identifier(identifier).holders() {
                // The index can still name a customer who has just lost the identifier.
                guard !found.contains(where: { $0.id == holder }),
                    let view = try await services.system.customer(holder).view(), view.identifiers.contains(identifier)
                else { continue }
                if try await access.sees(view) { found.append(view) }
            }
        }
        return found
    }

    /// Includes the text's literal form, so that every identifier that was ever stored can be found and erased.
    static func searchKeys(
        _ kind: CustomerIdentifier.Kind, _ text: String, country: String?
    ) throws(Problem) -> [CustomerIdentifier] {
        guard text.utf8.count <= CustomerIdentifier.longest else { return [] }
        let literal = CustomerIdentifier(kind, text).map { [$0] } ?? []
        let numbers = kind == .phone ? CustomerIdentifier.phoneKeys(of: text, country: country) : []
        guard numbers.isEmpty else { return numbers + literal.filter { !numbers.contains($0) } }
        do {
            let identifier = try CustomerIdentifier(kind, normalizing: text, country: country)
            let keys = [identifier] + identifier.otherSpellings
            return keys + literal.filter { !keys.contains($0) }
        } catch {
            guard literal.isEmpty else { return literal }
            throw Problem.malformedQuery(kind.rawValue, error.reason)
        }
    }

    private static func resolve(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        var problems: [FieldProblem] = []
        var identifiers: [CustomerIdentifier] = []
        let country = try await services.rules().country()
        let given = CustomerIdentifier.Kind.allCases.compactMap { kind in
            request.body[kind.rawValue]?.text.map { (kind, $0) }
        }
        for (kind, text) in given {
            do {
                identifiers.append(try CustomerIdentifier(kind, normalizing: text, country: country))
            } catch {
                // A well-formed but impossible number, such as a withheld one, matches no customer.
                if CustomerIdentifier.controlCharacterProblem(in: text) != nil || CustomerIdentifier(kind, text) == nil
                {
                    problems.append(FieldProblem("/\(kind.rawValue)", error.reason))
                }
            }
        }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        guard !given.isEmpty else { throw Problem.invalid("", "must have an identifier") }
        let access = CustomerAccess(request.principal, services)
        let match = try await CustomerResolver(services.useCases).find(identifiers) { id in
            guard access.isLimited else { return true }
            guard let view = try await services.system.customer(id).view() else { return false }
            return try await access.sees(view)
        }
        switch match {
        case .known(let id):
            try await services.accesses.note(.found, of: [id], by: request, services)
            return APIAnswer(
                200,
                [
                    "match": "one",
                    "customer": CustomerBody.view(try await find(id.key, request, services), at: services.now),
                ])
        case .ambiguous: return APIAnswer(200, ["match": "several"])
        case .anonymous, .degraded, .forgotten, nil: return APIAnswer(200, ["match": "none"])
        }
    }

    private static func change(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        func read() async throws -> CustomerView { try await find(request.parameter("id"), request, services) }
        if request.query[dryRun.name] == "true" { return try await check(request, over: read(), services) }
        return try await change(request, services, read: read)
    }

    /// Applies the request's body to a customer.
    /// - Parameter read: returns the customer as it is now, if the caller may change it.
    static func change(
        _ request: APIRequest, _ services: APIServices, read: () async throws -> CustomerView
    ) async throws -> APIAnswer {
        let country = try await services.rules().country()
        // Read again after a concurrent write, unless the request names the version that it replaces.
        for attempt in 0..<changeTries {
            let before = try await read()
            _ = try request.expectedVersion(current: before.revision)
            var (profile, identifiers) = try CustomerBody.read(
                request.body, over: before, country: country, at: services.now)
            profile.divisions = try divisions(request, current: before.profile.divisions, services)
            profile.legalHold = before.profile.legalHold
            profile.differentFrom = before.profile.differentFrom
            if attempt == 0 { try await services.accesses.note(.changed, of: [before.id], by: request, services) }
            let reply = try await writing(request, services) {
                try await CustomerWriter(before.id, services.system).change(
                    before, to: profile, identifiers: identifiers)
            }
            switch reply {
            case .view(let view):
                return APIAnswer(200, CustomerBody.view(view, at: services.now)).tagged(view.revision)
                    .warningOfAssumedNumbers(in: request, country: country)
            case .changedMeanwhile: continue
            case .unknown, .done, .isMerged, .crowded, .copy: throw missing(before.id.key)
            }
        }
        throw Problem.notExecuted("Others keep changing this customer")
    }

    private static func merge(
        _ request: APIRequest, _ services: APIServices, isMerge: Bool
    ) async throws -> APIAnswer {
        let text = request.parameter("id")
        let view = try await find(text, request, services)
        let other = try await find(request.body["customer"]?.text ?? "", request, services)
        if isMerge, let primary = other.primary, primary != view.id {
            throw Problem.conflict("\(other.id) is merged into \(primary)")
        }
        if isMerge, !other.merged.isEmpty {
            throw Problem.conflict(
                "Others are merged into \(other.id): merge \(view.id) into it, or unmerge them first")
        }
        try await LegalHoldRoutes.refuseRegrouping(view.id, other.id, isMerge: isMerge, services)
        try await services.accesses.note(isMerge ? .merged : .unmerged, of: [view.id, other.id], by: request, services)
        let customer = services.system.customer(view.id)
        switch try await isMerge ? customer.merge(other.id) : customer.unmerge(other.id) {
        case .view: break
        case .isMerged(let primary) where primary == view.id:
            throw Problem.invalid("/customer", "must be another customer")
        case .isMerged(let primary): throw Problem.conflict("\(view.id) is merged into \(primary)")
        case .crowded: throw Problem.conflict("\(CustomerState.mergedLimit) customers are merged into \(view.id)")
        case .unknown, .done, .changedMeanwhile, .copy: throw missing(text)
        }
        // The message to the other customer takes a moment.
        for pause in APIServices.pauses {
            if (try await services.system.customer(other.id).view()?.primary == view.id) == isMerge { break }
            try await Task.sleep(for: pause)
        }
        guard let group = try await CustomerGroup(of: view.id, services.system) else { throw missing(text) }
        return APIAnswer(200, CustomerBody.view(group.whole, at: services.now)).tagged(group.primary.revision)
    }
}
