import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Copies a phone system's users. A malformed one is listed and skipped, and a failed read removes nobody.
package struct UserSync: Sendable {
    private struct PhoneSystemSync: APIModel {
        struct SyncError: APIModel {
            let user: String
            let reason: String
        }

        static let rules = [
            "problem": FieldRule(note: "Why the last sync failed. The users of the one before it stay."),
            "skipped": FieldRule(note: "Users who are inactive or have no phone number."),
            "errors": FieldRule(note: "The first 200 malformed users. Each keeps its earlier entry."),
            "presenceProblem": FieldRule(note: "Why presence could not be read after the sync."),
        ]

        var syncedAt: Date?
        var problem: String?
        var users = 0
        var skipped = 0
        var malformed = 0
        var errors: [SyncError] = []
        var presenceProblem: String?
    }

    /// Signalled after each sync.
    package static let topic = "external-users"
    static let jobName = "phoneSystems.sync"
    private static let errorLimit = 200
    let systems: ConfigurationStore<PhoneSystem>
    private let services: Services
    private let running = SharedWork<String, PhoneSystemSync>()

    init(_ services: Services) {
        self.services = services
        systems = ConfigurationStore(services)
    }

    var routes: [Route] {
        let (path, access) = ("/phone-systems/{id}/sync", Access.permission(.managePhoneSystems))
        return [
            Route(.get, path, "Read the result of the last sync", access: access) { call, user in
                _ = try await systems.document(call["id"], for: user)
                return try await last(of: call["id"])
            },
            Route(.post, path, "Sync the users now", access: access) { call, user in
                let (id, system) = (call["id"], try await systems.document(call["id"], for: user))
                return try await running.value(for: id) { try await sync(id, system) }
            },
        ]
    }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000), ownSlots: 2, timeLimit: 900) { job in
            guard let system = try await systems.document(job.key, in: services.database) else { return .done }
            let result = try await sync(job.key, system)
            return .again(at: services.now + TimeInterval(60 * (result.problem == nil ? system.syncMinutes : 5)))
        }
    }

    private func last(of id: String) async throws -> PhoneSystemSync {
        try await services.database.query("SELECT result FROM phone_system_syncs WHERE system = \(id)").first?.json(
            "result") ?? PhoneSystemSync()
    }

    private func sync(_ id: String, _ system: PhoneSystem) async throws -> PhoneSystemSync {
        let began = services.now
        var result = PhoneSystemSync(syncedAt: began)
        var (users, kept): ([String: ExternalUser], [String]) = ([:], [])
        let country = try await services.cluster.client(forChannel: "phone-systems").json("organization")["country"]?
            .text
        let source = UserSource(PlatformClient(system: system, services: services, timeout: .seconds(30)))
        do {
            try await source.read { item in
                do throws(ExternalUser.Malformed) {
                    let user = try source.user(item, of: id, country: country)
                    if let user { users[user.id] = user } else { result.skipped += 1 }
                } catch {
                    let name = ["userName", "displayName", "email", "id"].compactMap { item.attribute($0)?.plainText }
                        .first
                    if let known = item.attribute("id")?.plainText { kept.append(known) }
                    result.malformed += 1
                    if result.errors.count < Self.errorLimit {
                        result.errors.append(.init(user: name ?? "(no name)", reason: error.reason))
                    }
                }
            }
            result.users = users.count
            if let sample = users.values.first {
                result.presenceProblem = await ExternalPresence.problem(of: system, with: sample, services)
            }
        } catch let failure as PlatformClient.Failure {
            result = try await last(of: id)
            result.problem = failure.description
        }
        try await services.database.transaction { transaction in
            try await transaction.lock(ConfigurationStore<PhoneSystem>.topic)
            let newer = try await transaction.query(
                "SELECT FROM phone_system_syncs WHERE system = \(id) AND (result->>'syncedAt')::timestamptz > \(began)")
            guard newer.isEmpty, try await systems.document(id, in: transaction)?.json() == system.json() else {
                return
            }
            if result.problem == nil { try await store(Array(users.values), keeping: kept, of: id, in: transaction) }
            try await transaction.query(
                "INSERT INTO phone_system_syncs VALUES (\(id), \(try result.json().encodedText)) ON CONFLICT (system) DO UPDATE SET result = excluded.result"
            )
            let alerts = [result.problem].compactMap(\.self).map {
                Alert(
                    key: "phone-systems/\(id)/sync", severity: .warning,
                    title: "The users of \(system.name) cannot be synced", detail: $0,
                    link: "/admin/phone-systems/\(id)",
                    audience: .permission(.managePhoneSystems, division: system.division))
            }
            try await AlertInbox(services).reconcile(alerts, under: "phone-systems/\(id)/", in: transaction)
        }
        services.hub.publish(Signal("changed", on: Self.topic))
        return result
    }

    private func store(
        _ users: [ExternalUser], keeping kept: [String], of id: String, in transaction: Transaction
    ) async throws {
        let rows: [JSONValue] = users.map { user in
            .fields([
                "system": .text(id), "id": .text(user.id), "name": .text(user.name), "number": .text(user.number),
                "department": user.department.map { .text($0) }, "title": user.title.map { .text($0) },
                "presence_id": .text(user.presenceID),
            ])
        }
        try await transaction.query("DELETE FROM external_users WHERE system = \(id) AND id <> ALL(\(kept))")
        try await transaction.query(
            "INSERT INTO external_users SELECT * FROM json_populate_recordset(NULL::external_users, \(JSONValue.list(rows).encodedText)) ON CONFLICT DO NOTHING"
        )
    }
}
