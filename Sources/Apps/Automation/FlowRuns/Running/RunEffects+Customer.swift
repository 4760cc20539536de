import FlowEngine
import JSONDocuments
import Tables
import TandemSDK

/// Builds the variable `customer`. This is a run's only access to a customer's record.
extension RunEffects {
    private static let identifiers = ["email", "phone", "externalId"]

    private var ownContact: JSONValue { JSONValue(texts: conversation.customer ?? [:]) }

    /// Returns the profile of the conversation's customer. For a claim, it has only what the person gave.
    func linkedProfile() async throws -> JSONValue {
        var record: JSONValue?
        if conversation.routesByCustomer {
            // A claim opens no customer of another division.
            let isScoped = conversation.customerUnverified == true && !conversation.division.isEmpty
            let client = Self.client(services, division: isScoped ? conversation.division : nil)
            record = try await client.documentIfPresent(.customerOfConversation(conversation.id))
        }
        // Everyone can read the answer to a public post.
        let isProved = conversation.customerProved == true && conversation.attributes["visibility"] != "public"
        return profile(record, ownContact, basis: conversation.customerBasis, isProved: isProved)
    }

    /// Finds the customer and returns its profile. An anonymous conversation is linked to it, or to a new customer.
    ///
    /// A request with `verified` also proves the link to that customer, or replaces an unverified one.
    mutating func identify(_ request: JSONValue, by client: TandemClient, key: String) async throws -> FlowResult {
        let basis: CustomerBasis =
            request["verified"] == true ? .flow : request["routeByClaim"] == true ? .routedClaim : .claim
        let contact = JSONValue.object((request.members ?? []).filter { Self.identifiers.contains($0.name) })
        let found = try await client.resolveCustomer(document: contact)
        guard found["match"] != "several" else { return .failure("Several customers match.") }
        var record = found["customer"]
        let ids = ([record?["id"] ?? .null] + (record?["merged"]?.list ?? [])).compactMap(\.text)
        if let linked = conversation.customerId, ids.contains(linked) {
            if basis == .flow { try await prove(linked) }
            if basis != .flow, conversation.routesByCustomer { return FlowResult(value: try await linkedProfile()) }
        } else if conversation.customerId == nil || (basis == .flow && conversation.customerUnverified == true) {
            if record == nil { record = try await createCustomer(contact, by: client, key: key) }
            if let id = record?["id"]?.text { try await link(id, by: basis) }
        }
        let isProved = basis == .flow && record != nil
        return FlowResult(value: profile(basis == .claim ? nil : record, contact, basis: basis, isProved: isProved))
    }

    /// Stores that the flow has proved the person to be this customer, if that is the conversation's.
    mutating func prove(_ customer: String) async throws {
        guard conversation.customerId == customer, conversation.customerProved != true else { return }
        try await link(customer, by: .flow)
    }

    private mutating func link(_ customer: String, by basis: CustomerBasis) async throws {
        conversation = try await cluster.linkCustomer(customer, toConversation: conversation.id, basis: basis)
    }

    /// Returns nil if another division's customer has the identifier, which a second record would make ambiguous.
    private mutating func createCustomer(
        _ contact: JSONValue, by client: TandemClient, key: String
    ) async throws -> JSONValue? {
        let elsewhere = try await cluster.resolveCustomer(document: contact)
        guard elsewhere["match"] != "none" else {
            let lists = (contact.members ?? []).map { JSONValue.Member($0.name + "s", [$0.value]) }
            do {
                return try await client.createCustomer(document: .object(lists), key: key)
            } catch let error as TandemError where error.status == 409 {
                // Another conversation has just created the customer with this external id.
                return try await client.resolveCustomer(document: contact)["customer"]
            }
        }
        // The link lets an erasure reach the conversation.
        if conversation.customerId == nil, let id = elsewhere["customer"]?["id"]?.text {
            try await link(id, by: .claim)
        }
        return nil
    }

    /// Without a proof, `given` has the part that the engine lets the person read.
    private func profile(_ record: JSONValue?, _ contact: JSONValue, basis: CustomerBasis?, isProved: Bool) -> JSONValue
    {
        let status = JSONValue.fields(["verified": .flag(isProved), "basis": basis.map { .text($0.rawValue) }])
        func described(_ record: JSONValue?, _ contacts: [JSONValue]) -> JSONValue {
            var profile = status
            for name in ["id", "segment", "attributes"] { profile = profile.setting(name, to: record?[name]) }
            profile = profile.setting("name", to: record?["name"]?.text.map { .text(PersonName($0).full) })
            for name in Self.identifiers {
                let given = contacts.lazy.compactMap { $0[name] }.first
                profile = profile.setting(name, to: given ?? record?[name + "s"]?.list?.first)
            }
            let zone = CustomerZone.name(attributes: conversation.attributes, profile: profile, now: services.now)
            return profile.setting("timeZone", to: zone.map(JSONValue.text))
        }
        let name = basis == nil ? nil : conversation.attributes["visitorName"]
        let given = described(.fields(["name": name.map(JSONValue.text)]), [contact, ownContact])
        guard let record else { return given }
        return described(record, [contact]).setting("given", to: isProved ? nil : given)
    }
}
