import Hummingbird
import JSONDocuments

extension CustomerExport {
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

    var route: Route {
        Route(
            .get, "/customers/{id}/export", "Export a customer's data from the cluster and the applications",
            access: .permission(.exportCustomers), query: [Self.unverified], output: .json(Self.schema)
        ) { call, user in
            let export = try await document(
                of: call["id"], includesUnverified: call.query["unverified"] == "true", for: user)
            return Response(200, export.encoded)
        }
    }
}
