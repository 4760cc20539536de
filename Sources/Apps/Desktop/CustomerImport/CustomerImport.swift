import AppCore
import Imports
import JSONDocuments
import PhoneNumbers

/// The import of customers from a table.
package enum CustomerImport: Feature {
    package static let name = "customerImport"
    package static let permissions = [Permission.importCustomers]
    package static let migrations: [String] = []
    /// Each row in progress holds a database connection.
    private static let concurrentRows = 4
    private static let query: [Schema.Field] = [
        .optional("country", .text(2...2), "Of national phone numbers. Default: the organization's."),
        .optional("division", .identifier, "Of new customers. Default: the caller's divisions."),
    ]

    /// The customers are the cluster's.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.routes.append(
            Route(
                importing: "/customer-imports", "Create and update customers from a table",
                access: .permission(.importCustomers), query: query, handler: importFile))
    }

    @Sendable private static func importFile(
        _ call: Call, _ user: Principal, _ run: ImportRun
    ) async throws -> NoContent? {
        guard user.sees(call.query["division"]) else { throw Problem.forbidden("The division is not one of yours.") }
        let writer = CustomerWriter(call.services, user: user, division: call.query["division"])
        var country = call.query["country"]?.uppercased()
        guard country.map(PhoneNumber.supports) != false else {
            throw Problem.malformed("The query parameter 'country' must be a code such as GB.")
        }
        if country == nil { country = try await writer.cluster.organization().country }
        let labels = try await ProfileLabels(treatmentsIn: call.services.cluster.client(forChannel: name))
        let rows = try await run.open(CustomerImporter(country: country, labels: labels, now: call.services.now))
        defer { for (kind, message, lines) in writer.warnings { run.warn(kind, message, lines: lines) } }
        try await rows.storeEach(concurrency: concurrentRows, predict: writer.predict, writer.save)
        return NoContent()
    }
}

extension Permission {
    static let importCustomers = Permission("customers.import", roles: [.admin, .supervisor, .integration])
}
