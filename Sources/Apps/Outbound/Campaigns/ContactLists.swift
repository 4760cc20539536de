import AppCore
import Channels
import Database

/// Contact lists, do-not-contact lists, callable times and rules.
package enum ContactLists: DoNotContactFeature {
    package static let name = "contactLists"
    static let contacts = DataKind("contacts", "Contact lists", "Contacts stay until you delete them or their list.")
    package static let storedData: [DataKind] = [
        contacts.tables(
            "contacts", "contact_results", "contact_batches", "contact_leaders", bound: "Deleted with the list"),
        .consent.tables("do_not_contact", bound: "One row for each address and list"),
        DataKind(
            "do-not-contact-checks", "Do-not-call evidence", "The answers of the providers of do-not-contact lists.",
            period: .init(1_825, minimum: 35)
        ).expiring(ExpiryRule("do_not_contact_checks", heldBy: [.identifier("address")]) { "time < \($0)" }),
    ]
    package static let permissions: [Permission] = [.readContacts, .changeContacts, .changeDoNotContact]
    package static let migrations = [
        """
        CREATE TABLE contacts (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            list text NOT NULL,
            key text COLLATE "C" NOT NULL,
            batch bigint NOT NULL,
            is_first boolean NOT NULL,
            cells jsonb NOT NULL,
            addresses text[] COLLATE "C" NOT NULL,
            UNIQUE (list, key)
        );
        -- Apart from the contacts, so that an attempt never waits for an import.
        CREATE TABLE contact_results (
            contact bigint PRIMARY KEY REFERENCES contacts ON DELETE CASCADE,
            is_callable boolean NOT NULL DEFAULT true,
            attempts integer NOT NULL DEFAULT 0,
            last_result text,
            last_code text,
            last_attempt_at timestamptz
        );
        CREATE VIEW contact_rows AS
            SELECT id, list, cells, addresses, coalesce(is_callable, true) AS is_callable, coalesce(attempts, 0) AS attempts,
                last_result, last_code, last_attempt_at
            FROM contacts LEFT JOIN contact_results ON contact = id;
        CREATE INDEX ON contacts (list, id);
        CREATE INDEX ON contacts (batch);
        CREATE INDEX ON contacts USING gin (addresses);
        CREATE TABLE contact_batches (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, list text NOT NULL, position bigint);
        CREATE INDEX ON contact_batches (list, position);
        CREATE TABLE do_not_contact (
            id text COLLATE "C",
            list text,
            address text,
            expires_at timestamptz,
            source text NOT NULL,
            time timestamptz NOT NULL,
            PRIMARY KEY (id, list)
        );
        CREATE INDEX ON do_not_contact (list, id);
        """,
        """
        -- The contacts that a batch wrote, and by how many it changed the list. A deletion has no position.
        ALTER TABLE contact_batches ADD size bigint, ADD growth bigint;
        CREATE TABLE contact_leaders (
            batch bigint REFERENCES contact_batches ON DELETE CASCADE,
            ordering text,
            contacts bigint[] NOT NULL,
            PRIMARY KEY (batch, ordering)
        );
        """,
        """
        ALTER TABLE contact_leaders ADD is_merged boolean NOT NULL DEFAULT false;
        CREATE INDEX ON contact_batches (list) WHERE growth <> 0 OR growth IS NULL;
        """,
        "ALTER TABLE contacts ADD saved_at timestamptz;",
        ProviderCheckStore.schema,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any DoNotContactFeature.Type).self, by: Self.self)
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
    }

    package static func refusal(
        of address: String, in divisions: [String], _ services: Services
    ) async throws -> String? {
        try await AgentGate(services).refusal(of: address, in: divisions)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { ContactData(services: services) }

    package static func install(in registry: inout Registry, _ services: Services) {
        let stores = CampaignStores(services)
        registry.add(stores.lists)
        registry.add(stores.doNotContact)
        registry.add(stores.times)
        registry.add(stores.ruleSets)
        let merge = LeaderMerge(stores: stores)
        registry.jobs.append(merge.jobKind)
        registry.backgroundTasks.append(merge.findEarlierLists)
        registry.routes += ContactRoutes(stores: stores).routes + ContactFileRoutes(stores: stores).routes
        registry.routes += DoNotContactRoutes(stores: stores).routes + DoNotContactFileRoutes(stores: stores).routes
        registry.routes += ProviderCheckRoutes(stores: stores).routes
        registry.routes += ConsentFileRoutes(actions: ConsentActions(services)).routes
    }
}

extension Permission {
    static let readContacts = Permission("contacts.read", roles: [.admin, .supervisor, .integration, .compliance])
    static let changeContacts = Permission("contacts.change", roles: [.admin, .integration])
    static let changeDoNotContact = Permission("doNotContact.change", roles: [.admin, .integration, .compliance])
}
