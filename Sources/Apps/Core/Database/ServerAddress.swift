import CPostgres
import Foundation

/// The libpq settings for one host of a connection string.
///
/// Given all hosts, libpq would wait for a dead first one on every connection, and accept a primary that was replaced.
package struct ServerAddress: Equatable, Sendable {
    private static let lists = ["host", "hostaddr", "port"]
    /// The connection string overrides these.
    private static let defaults = [
        "application_name": Connection.applicationName, "client_encoding": "UTF8", "connect_timeout": "5",
        "target_session_attrs": "read-write", "keepalives_idle": "5", "keepalives_interval": "1",
        "tcp_user_timeout": "10000",
    ]
    private static let connectTimeoutAmongSeveral = "3"
    private static let longConnectTimeout = 10
    private static let systemAuthorities = "/etc/ssl/certs/ca-certificates.crt"

    package let settings: [String: String]

    /// Returns at least one address. A string that cannot be split stays whole, so that libpq reports its mistake.
    package static func all(in url: String) -> [ServerAddress] {
        let given = parse(url) ?? [:]
        let defaults = defaults.merging(encryption(for: given)) { $1 }
        var values = given.filter { lists.contains($0.key) }.mapValues { $0.components(separatedBy: ",") }
        if values["port"]?.count == 1 { values["port"] = nil }
        guard let count = (values["host"] ?? values["hostaddr"])?.count, count > 1,
            values.values.allSatisfy({ $0.count == count })
        else { return [ServerAddress(settings: defaults.merging(["dbname": url]) { $1 })] }
        return (0..<count).map { index in
            var settings = defaults
            settings["connect_timeout"] = connectTimeoutAmongSeveral
            settings.merge(given) { $1 }
            for (name, list) in values { settings[name] = list[index] }
            return ServerAddress(settings: settings)
        }
    }

    /// Blocks until the connection is open or has failed.
    /// - Parameter waitsLonger: allows for TLS and authentication on an overloaded host, where an attempt that is given
    ///   up only adds to the load.
    func connect(waitsLonger: Bool) -> OpaquePointer? {
        var settings = settings
        if waitsLonger, let seconds = settings["connect_timeout"].flatMap({ Int($0) }) {
            settings["connect_timeout"] = String(max(seconds, Self.longConnectTimeout))
        }
        // Settings in `dbname`, which may be a connection string, override the ones before it.
        let ordered = settings.sorted { $0.key != "dbname" && $1.key == "dbname" }
        let names = ordered.map { strdup($0.key) }
        let values = ordered.map { strdup($0.value) }
        defer { for text in names + values { free(text) } }
        return PQconnectdbParams(names.map { UnsafePointer($0) } + [nil], values.map { UnsafePointer($0) } + [nil], 1)
    }

    /// Returns the defaults that verify a server on another machine. libpq's own accept anyone, also without TLS.
    private static func encryption(for given: [String: String]) -> [String: String] {
        let environment = ProcessInfo.processInfo.environment
        let hosts = given["hostaddr"] ?? given["host"] ?? environment["PGHOST"] ?? ""
        let isLocal = hosts.split(separator: ",").allSatisfy {
            $0.wholeMatch(of: #/[/@].*|localhost|::1|127\.[0-9.]+/#) != nil
        }
        guard !isLocal, given["sslmode"] ?? environment["PGSSLMODE"] == nil else { return [:] }
        return ["sslmode": "verify-full", "sslrootcert": environment["PGSSLROOTCERT"] ?? systemAuthorities]
    }

    private static func parse(_ url: String) -> [String: String]? {
        guard let options = PQconninfoParse(url, nil) else { return nil }
        defer { PQconninfoFree(options) }
        var settings: [String: String] = [:]
        var option = options
        while let name = option.pointee.keyword {
            if let value = option.pointee.val { settings[String(cString: name)] = String(cString: value) }
            option += 1
        }
        return settings
    }
}
