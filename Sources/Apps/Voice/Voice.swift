import AppCore
import Asterisk
import Database
import Synchronization
import Telephony

/// Phone calls. Only the instance with `voice` in its configuration carries them.
package enum Voice: Feature {
    package static let name = "voice"
    package static let permissions = [Permission.usePhone, .readCalls]
    package static let transientTables = ["phone_requests", "phone_exchange"]
    package static let migrations = [
        """
        CREATE TABLE calls (
            id text PRIMARY KEY,
            conversation text NOT NULL,
            division text NOT NULL,
            started_at timestamptz NOT NULL,
            record jsonb NOT NULL
        );
        CREATE INDEX calls_by_conversation ON calls (conversation);
        CREATE INDEX calls_by_time ON calls (started_at);
        CREATE TABLE phone_requests (id text PRIMARY KEY, time timestamptz NOT NULL, request text, response text);
        CREATE TABLE phone_exchange (id boolean PRIMARY KEY, seen_at timestamptz NOT NULL);
        """
    ]

    /// Nil on an instance whose `parts:` leave this feature out.
    static let installedRelay = Mutex<PhoneRelay?>(nil)

    package static func personalData(_ services: Services) -> (any PersonalData)? { CallLog(services: services) }

    /// Whether this instance, or another, carries calls.
    package static func isRunning(_ services: Services) async throws -> Bool {
        services.settings.voice != nil ? true : try await PhoneRelay(services: services, local: nil).wasSeen(within: 15)
    }

    /// Returns the customers' numbers in the calls of these conversations.
    package static func numbers(in conversations: [String], _ database: some SQLExecutor) async throws -> [String] {
        try await database.query(
            "SELECT record->>'number' AS number FROM calls WHERE conversation = ANY(\(conversations))"
        )
        .compactMap { try $0.optional("number") }
    }

    package static func install(in registry: inout Registry, _ services: Services) throws {
        let exchange = try services.settings.voice.map { try Exchange(services, folder: AsteriskFolder($0)) }
        let relay = PhoneRelay(services: services, local: exchange)
        installedRelay.withLock { $0 = relay }
        registry.routes += PhoneRoutes(relay: relay).routes + CallLog.routes
        if services.settings.servesDemo { registry.routes += DemoCallRoutes(relay: relay).routes }
        guard let exchange else { return }
        registry.backgroundTasks += [exchange.run, relay.serve]
        services.metrics.register { exchange.metrics }
    }
}

extension Permission {
    static let usePhone = Permission("phone.use", roles: [.admin, .supervisor, .agent], isEmbeddable: true)
    static let readCalls = Permission("calls.read", roles: [.admin, .supervisor, .reporting], extraRoles: [.analyst])
}
