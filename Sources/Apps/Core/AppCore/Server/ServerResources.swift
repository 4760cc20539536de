import Cryptography
import Logging
import Primitives
import ServerRuntime

/// The instance's reloadable credentials and its limit on open files.
struct ServerResources: Sendable {
    let https: HTTPSCertificate?
    let limit: OpenFileLimit
    let watcher: CredentialWatcher

    init(https: HTTPSCertificate?, keys: any WatchedCredential, logger: Logger) {
        self.https = https
        // A tab or a forwarded event stream also holds a connection to a node.
        limit = .raise(filesPerConnection: 2, logger: logger)
        let credentials: [(any WatchedCredential)?] = [keys, https?.files]
        watcher = CredentialWatcher(credentials.compactMap(\.self), logger: logger)
    }

    var metrics: [MetricFamily] {
        let expiry: Int? = https.map { Int($0.expiry.milliseconds / 1_000) }
        let gauges: [(name: String, help: String, value: Int?)] = [
            ("tandem_https_certificate_expiry_timestamp_seconds", "When the HTTPS certificate expires.", expiry),
            (
                "tandem_credential_reload_failing", "Certificates and key sets whose last load failed.",
                watcher.failures.count
            ),
            ("tandem_http_connection_limit", "Client connections that can be served at once.", limit.connections),
            ("process_max_fds", "The limit on open file descriptors.", limit.files),
            ("process_open_fds", "Open file descriptors.", OpenFileLimit.countOpenFiles()),
        ]
        return gauges.compactMap { gauge in
            guard let value = gauge.value else { return nil }
            var family = MetricFamily(gauge.name, gauge.help)
            family.add(value, [:])
            return family
        }
    }
}

extension Settings.Listen {
    /// Loads and verifies the certificate. Returns nil for plain HTTP.
    func loadCertificate(logger: Logger) throws -> HTTPSCertificate? {
        guard let certificate, let key else { return nil }
        return try HTTPSCertificate(
            section: "listen", certificate: certificate, key: key, minimum: TLSVersion(rawValue: minimumTLS) ?? .tls13,
            logger: logger)
    }
}
