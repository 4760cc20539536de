import Database
import JSONDocuments
import TandemSDK

/// Adds the applications' data to the cluster's report on a customer.
struct CustomerExport {
    /// The most items in one list.
    private static let listLimit = 5_000

    let services: Services
    let features: [any PersonalData]

    func document(of customer: String, includesUnverified: Bool, for user: Principal) async throws -> JSONValue {
        // The cluster checks the user's rights and audits the access.
        let report = try await services.cluster.client(for: user)
            .document(.customerReport(customer, includesUnverified: includesUnverified))
        let conversations = report.items(at: "conversations").compactMap { $0.string(at: "id") }
        let customers = report.strings(at: "customer", "merged") + [report.string(at: "customer", "id") ?? customer]
        let identifiers = ["emails", "phones", "handles", "externalIds"].flatMap { report.strings(at: "customer", $0) }
        let subject = DataSubject(
            customers: customers, conversations: conversations,
            identifiers: ErasedIdentifiers.spellings(of: identifiers), includesUnverified: includesUnverified,
            reader: user)
        var lists: [JSONValue.Member] = []
        var isWhole = report["isWhole"]?.flag ?? false
        for feature in features {
            let byConversation = try await feature.export(conversations, limit: Self.listLimit + 1)
            let byCustomer = feature.export(customers: customers, limit: Self.listLimit + 1)
            let byAddress = try await (feature as? any AddressKeyedData)?.export(subject, limit: Self.listLimit + 1)
            for (name, query) in [byConversation, byCustomer, byAddress ?? [:]].joined() {
                let rows = try await services.database.query(query)
                if rows.count > Self.listLimit { isWhole = false }
                lists.append(.init(name, .list(try rows.prefix(Self.listLimit).map { try $0.document("item") })))
            }
        }
        return ["report": report, "applications": .object(lists), "isWhole": .flag(isWhole)]
    }
}
