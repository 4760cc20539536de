import Database
import Hummingbird
import JSONDocuments
import TandemSDK

/// The route that adds the applications' data to the cluster's report on a customer.
enum CustomerExport {
    /// The most items in one list.
    private static let listLimit = 5_000
    private static let unverified = Schema.Field.optional(
        "unverified", .choice(["true", "false"]),
        "True: also the conversations and site visits of people who only claimed to be this customer.")
    private static let schema = Schema.named(
        "CustomerExport",
        .object([
            .required("report", .anything, "The response of GET /customers/{id}/report."),
            .required(
                "applications", .map(.identifier, .list(.anything), maximum: 100),
                "Lists by name, such as notes, files and webSessions."),
            .required("isWhole", .flag, "False if the report or a list reached its limit."),
        ]))

    static func route(_ features: [any PersonalData]) -> Route {
        Route(
            .get, "/customers/{id}/export", "Export a customer's data from the cluster and the applications",
            access: .permission(.exportCustomers), query: [unverified], output: .json(schema)
        ) { call, user in
            let includesUnverified = call.query["unverified"] == "true"
            let query = includesUnverified ? "?unverified=true" : ""
            // The cluster checks the user's rights and audits the access.
            let response = try await call.services.cluster.client(for: user)
                .send("GET", "\(TandemClient.basePath)/customers/\(call["id"])/report\(query)")
            guard response.status == 200 else { throw TandemError(response) }
            let report = try JSONParser.parse(response.body, valueLimit: response.body.count)
            return Response(
                200, try await export(report, for: user, features, includesUnverified, call.services.database).encoded)
        }
    }

    private static func export(
        _ report: JSONValue, for user: Principal, _ features: [any PersonalData], _ includesUnverified: Bool,
        _ database: Database
    ) async throws -> JSONValue {
        let conversations = (report["conversations"]?.list ?? []).compactMap { $0["id"]?.text }
        let merged = report["customer"]?["merged"]?.list ?? []
        let customers = (merged + [report["customer"]?["id"] ?? .null]).compactMap(\.text)
        let identifiers = ["emails", "phones", "handles", "externalIds"].flatMap { report["customer"]?[$0]?.list ?? [] }
        let subject = DataSubject(
            customers: customers, conversations: conversations,
            identifiers: ErasedIdentifiers.spellings(of: identifiers.compactMap(\.text)),
            includesUnverified: includesUnverified, reader: user)
        var lists: [JSONValue.Member] = []
        var isWhole = report["isWhole"]?.flag ?? false
        for feature in features {
            let byConversation = try await feature.export(conversations, limit: listLimit + 1)
            let byCustomer = feature.export(customers: customers, limit: listLimit + 1)
            let byAddress = try await (feature as? any AddressKeyedData)?.export(subject, limit: listLimit + 1)
            for (name, query) in [byConversation, byCustomer, byAddress ?? [:]].joined() {
                let rows = try await database.query(query)
                if rows.count > listLimit { isWhole = false }
                lists.append(.init(name, .list(try rows.prefix(listLimit).map { try $0.document("item") })))
            }
        }
        return ["report": report, "applications": .object(lists), "isWhole": .flag(isWhole)]
    }
}
