import AppCore

/// The route by which an officer completes an erasure whose addresses the index has missed.
enum ErasedCustomerRoutes {
    private struct ErasedAddressesInput: APIModel {
        static let rules = [
            "addresses": FieldRule(
                .text(1...320), note: "Email addresses, and phone numbers such as +447700900142.", count: 0...100)
        ]

        let addresses: [String]
    }

    static let routes = [
        Route(
            .post, "/erased-customers/{id}/addresses", "Give the addresses that an erasure waits for",
            access: .permission(.exportCustomers)
        ) { (call, user, input: ErasedAddressesInput) in
            guard user.seesAllDivisions else { throw Problem.forbidden("This needs access to all divisions.") }
            for (index, address) in input.addresses.enumerated()
            where address.wholeMatch(of: /\+[0-9]{5,15}|[^@\s]+@[^@\s]+/) == nil {
                throw Problem.invalid("/addresses/\(index)", "must be an email address, or + and a number's digits")
            }
            let addresses = input.addresses.map { $0.lowercased() }
            guard try await ErasedCustomers(services: call.services).complete(call["id"], with: addresses) else {
                throw Problem.notFound("such customer whose erasure waits for addresses")
            }
            return NoContent()
        }
    ]
}
