import AppCore
import CCurl
import JSONDocuments

/// Checks the etcd members in which Patroni holds its leader lock. A member is healthy only with a quorum, so
/// each instance can watch just its own.
enum EtcdQuorum {
    static let id = "etcd"
    private static let timeout = Duration.seconds(2)
    private static let responseLimit = 4_096

    static func check(_ etcd: Settings.Etcd?) -> HealthCheck {
        HealthCheck(
            id, "Failover coordination (etcd)", group: .storage, scope: .instance,
            advice: "Start etcd on that machine, or replace the machine. Without a majority of the members, PostgreSQL "
                + "cannot fail over, and stops accepting writes if any database machine fails."
        ) {
            guard let etcd else { return [] }
            return try await withThrowingTaskGroup(of: HealthReading.self) { group in
                for endpoint in etcd.endpoints { group.addTask { try await reading(of: endpoint, etcd) } }
                var readings: [HealthReading] = []
                for try await reading in group { readings.append(reading) }
                return readings.sorted { $0.subject < $1.subject }
            }
        }
    }

    /// Returns the loss of the quorum that no member is left to report, given the readings of all instances.
    static func outage(among readings: [HealthReading]) -> HealthReading? {
        guard readings.count > 1, readings.allSatisfy({ $0.level == .warning }) else { return nil }
        return HealthReading(.critical, "No member responds, so PostgreSQL cannot fail over.")
    }

    private static func reading(of endpoint: String, _ etcd: Settings.Etcd) async throws -> HealthReading {
        // The operator has named these addresses, and they are private as a rule.
        let session = try CurlSession(protocols: "http,https", policy: AddressPolicy(allowing: ["0.0.0.0/0", "::/0"]))
        let transfer = try await session.run {
            curl_set_text(session.handle, CURLOPT_URL, endpoint + "/health")
            if let file = etcd.authority { curl_set_text(session.handle, CURLOPT_CAINFO, file) }
            if let file = etcd.certificate { curl_set_text(session.handle, CURLOPT_SSLCERT, file) }
            if let file = etcd.key { curl_set_text(session.handle, CURLOPT_SSLKEY, file) }
            return try session.perform(within: timeout, responseLimit: responseLimit)
        }
        guard let response = try? JSONParser.parse(transfer.body), let health = response["health"]?.text else {
            let reason = transfer.code == CURLE_OK ? "The response is not etcd's" : transfer.failure
            return HealthReading(.warning, subject: endpoint, "\(reason).")
        }
        let reason = response["reason"]?.text ?? "no quorum, or an alarm"
        return health == "true"
            ? HealthReading(.ok, subject: endpoint, "The member is part of a quorum.")
            : HealthReading(.critical, subject: endpoint, "The member accepts no writes: \(reason).")
    }
}
