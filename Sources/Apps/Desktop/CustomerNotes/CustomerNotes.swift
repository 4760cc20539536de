import AppCore
import Database

/// Notes about customers.
package enum CustomerNotes: Feature {
    package static let name = "customerNotes"
    package static let storedData: [DataKind] = [
        .customers.tables(
            "customer_notes", bound: "\(CustomerNoteStore.noteLimit) for each customer, until the customer is erased")
    ]
    package static let migrations = [
        """
        CREATE TABLE customer_notes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            customer text NOT NULL,
            -- Empty for all.
            divisions text[] NOT NULL,
            author text,
            author_name text NOT NULL,
            client_id text NOT NULL,
            text text NOT NULL,
            time timestamptz NOT NULL,
            UNIQUE (customer, author, client_id)
        );
        """
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? {
        CustomerNoteStore(services: services)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await CustomerNoteStore(services: services).removeAuthor(id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.routes += CustomerNoteRoutes.routes
    }
}
