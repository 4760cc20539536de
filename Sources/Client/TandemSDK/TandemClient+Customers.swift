import APIClient

extension TandemClient {
    private struct CustomerLink: Encodable {
        let customer: String
        var unverified: Bool?
        var basis: CustomerBasis?
    }

    public func customer(_ id: String) async throws -> Customer { try await get(["customers", id]) }

    /// Returns the records that have an identifier, including those that are merged into another.
    public func customers(with identifier: CustomerIdentifier) async throws -> [Customer] {
        try await items(["customers"], query: Self.query(for: identifier))
    }

    /// Finds the customer with these identifiers, without creating one.
    public func resolveCustomer(_ contact: NewConversation.Contact) async throws -> ResolvedCustomer {
        try await post(["customers", "resolve"], contact)
    }

    @discardableResult
    public func createCustomer(_ fields: CustomerFields, key: String? = nil) async throws -> Customer {
        try await post(["customers"], fields, key: key)
    }

    /// Returns one record without those that are merged into it, and the tag for ``changeCustomer(_:_:ifMatch:)``.
    public func customerRecord(_ id: String) async throws -> (customer: Customer, entityTag: String?) {
        let response = try await send("GET", Self.target(["customers", id], query: ["merged": "false"]))
        return (try Self.decode(response), response.header("ETag"))
    }

    /// With `ifMatch`, the change is refused with 412 if the record has changed since it had that entity tag.
    @discardableResult
    public func changeCustomer(_ id: String, _ fields: CustomerFields, ifMatch: String? = nil) async throws -> Customer
    {
        let headers = ifMatch.map { [("If-Match", $0)] } ?? []
        let body = try TandemJSON.encode(fields)
        return try Self.decode(try await send("PATCH", Self.target(["customers", id]), body: body, headers: headers))
    }

    /// Throws the refusal that creating a customer, or changing the one with this id, would get. Changes nothing.
    public func checkCustomer(_ fields: CustomerFields, id: String? = nil) async throws {
        let target = Self.target(["customers"] + (id.map { [$0] } ?? []), query: ["dryRun": "true"])
        let response = try await send(
            id == nil ? "POST" : "PATCH", target, body: try TandemJSON.encode(fields), headers: [Self.keyHeader(nil)])
        guard response.status < 300 else { throw TandemError(response) }
    }

    @discardableResult
    public func mergeCustomer(_ id: String, into primary: String, key: String? = nil) async throws -> Customer {
        try await post(["customers", primary, "merge"], ["customer": id], key: key)
    }

    @discardableResult
    public func unmergeCustomer(_ id: String, from primary: String, key: String? = nil) async throws -> Customer {
        try await post(["customers", primary, "unmerge"], ["customer": id], key: key)
    }

    /// Refused with 404 if the conversation has no customer that the caller may see.
    public func customer(ofConversation id: String) async throws -> Customer {
        try await get(["conversations", id, "customer"])
    }

    /// - Parameters:
    ///   - unverified: true if the person has only claimed to be this customer.
    ///   - basis: how the person is known. Needs version floor 4.
    @discardableResult
    public func linkCustomer(
        _ customer: String, toConversation id: String, unverified: Bool? = nil, basis: CustomerBasis? = nil
    ) async throws -> Conversation {
        let link = CustomerLink(customer: customer, unverified: unverified, basis: basis)
        return try await sending(link, newField: "basis") {
            if $0.basis.take()?.isClaim == true { $0.unverified = true }
        } by: {
            try await put(["conversations", id, "customer"], $0)
        }
    }

    /// Returns the customers among `ids`, or with an identifier, that the caller may see.
    /// - Parameter conversation: the conversation for which an agent searches.
    public func customerMatches(
        ids: [String]? = nil, identifier: String? = nil, conversation: String? = nil
    ) async throws -> CustomerMatches {
        try await get(
            ["customer-matches"],
            query: ["ids": ids?.joined(separator: ","), "identifier": identifier, "conversation": conversation])
    }

    /// Returns those of the customers that exist. Needs a token for all divisions.
    public func customerRecords(_ ids: [String]) async throws -> [CustomerRecord] {
        var records: [CustomerRecord] = []
        for start in stride(from: 0, to: ids.count, by: CustomerRecord.batchLimit) {
            let batch = ids[start...].prefix(CustomerRecord.batchLimit).joined(separator: ",")
            records += try await get(["customer-records"], query: ["ids": batch], as: Page<CustomerRecord>.self).items
        }
        return records
    }

    /// Returns a page of all customers, ordered by id. The cursor is the last id that the page covers.
    public func customerRecords(after cursor: String?) async throws -> Page<CustomerRecord> {
        try await get(["customer-records"], query: ["cursor": cursor])
    }

    /// Returns the customers with an identifier to whom the caller can link a conversation.
    public func customerCandidates(
        with identifier: CustomerIdentifier, forConversation id: String
    ) async throws -> [CustomerCandidate] {
        try await items(["conversations", id, "customer-matches"], query: Self.query(for: identifier))
    }

    /// Undoes the link between a conversation and its customer. Needs version floor 3.
    @discardableResult
    public func unlinkCustomer(fromConversation id: String) async throws -> Conversation {
        try await delete(["conversations", id, "customer"])
    }

    /// Returns everything that the cluster stores about a customer. The access is audited.
    /// - Parameter includesUnverified: adds the data of people who only claimed to be this customer.
    public func report(onCustomer id: String, includesUnverified: Bool = false) async throws -> CustomerDataReport {
        let address = DocumentAddress.customerReport(id, includesUnverified: includesUnverified)
        return try Self.decode(await send("GET", address.target))
    }

    private static func query(for identifier: CustomerIdentifier) -> KeyValuePairs<String, String?> {
        switch identifier {
        case .email(let value): ["email": value]
        case .phone(let value): ["phone": value]
        case .handle(let value): ["handle": value]
        case .externalId(let value): ["externalId": value]
        }
    }
}
