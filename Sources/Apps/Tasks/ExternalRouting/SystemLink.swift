import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK
import Webhooks

/// A stored case system, with its access to the cluster, its callback endpoint and its alerts.
struct SystemLink: Sendable {
    /// Conversation ids derive from this name, so it never changes.
    static let channel = "case-systems"
    /// The attempts of a refresh that loses against concurrent ones.
    static let refreshAttempts = 10
    static let contended = Problem(
        504, "outcome-unknown", "The outcome is unknown", "The state changes too often to be read. Repeat the request.")
    private static let callbackTimeoutSeconds = 5

    let id: String
    let system: CaseSystem
    let services: Services

    /// Reads in all divisions, because a supervisor can move a request out of the system's.
    var reader: TandemClient { services.cluster.client(forChannel: Self.channel) }
    var writer: TandemClient { client("apps:\(Self.channel)", .integration) }

    var endpoint: SignedEndpoint {
        SignedEndpoint(
            url: system.callbackUrl, secrets: [system.secret], timeoutSeconds: Self.callbackTimeoutSeconds, services)
    }

    func client(_ subject: String, _ role: ClusterRole) -> TandemClient {
        services.cluster.client(
            for: Principal(
                id: subject, name: subject, clusterRoles: [role], divisions: [system.division ?? "*"], permissions: []))
    }

    func raiseAlert(_ cause: String, _ title: String, _ detail: String, in transaction: any SQLExecutor) async throws {
        let alert = Alert(
            key: "caseSystems/\(id)/\(cause)", severity: .critical, title: "\(system.name) \(title)", detail: detail,
            link: "/admin/case-systems/\(id)", audience: .permission(.readCaseSystems, division: system.division))
        try await AlertInbox(services).raise(alert, in: transaction)
    }

    /// - Parameter remaining: returns a row while the cause lasts.
    func resolveAlert(_ cause: String, unless remaining: SQL, in transaction: any SQLExecutor) async throws {
        guard try await transaction.query("\(sql: remaining) LIMIT 1").isEmpty else { return }
        try await AlertInbox(services).resolve("caseSystems/\(id)/\(cause)", in: transaction)
    }
}

extension SystemLink {
    init?(_ id: String, _ store: ConfigurationStore<CaseSystem>, _ services: Services) async throws {
        var system = try await store.document(id)
        if system == nil { system = try await store.document(id, in: services.database) }
        guard let system else { return nil }
        self.init(id: id, system: system, services: services)
    }
}

extension ConfigurationStore<CaseSystem> {
    /// Requires the permission and the system's division.
    /// Routing also requires the system's own client or its administrator.
    func access(_ permission: Permission) -> Access<SystemLink> {
        Access(.permission(permission)) { call in
            let user = try await call.principal()
            try user.require(permission)
            guard let link = try await SystemLink(call["id"], self, call.services),
                user.seesAllDivisions || link.system.division.map(user.divisions.contains) ?? false
            else { throw Problem.notFound("case system '\(call["id"])'") }
            let mayRoute = user.id == "client:\(link.system.client)" || user.has(.manageCaseSystems)
            guard mayRoute || permission.id != Permission.routeForCaseSystems.id else {
                throw Problem.forbidden("Only the API client \(link.system.client) may act for this case system.")
            }
            return link
        }
    }
}

extension Date {
    /// Returns a version above `previous`. It follows the clock, so that it still rises after a restore from a backup.
    func version(after previous: Int) -> Int { max(previous + 1, Int(timeIntervalSince1970 * 1_000)) }
}
