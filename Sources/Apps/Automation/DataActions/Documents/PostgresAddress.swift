import AppCore
import Foundation

/// A database's URL. It takes none of libpq's options, host lists or socket paths.
package struct PostgresAddress: Sendable {
    let host: String
    let port: String
    let database: String

    init?(_ url: String) {
        let form = #/postgres(?:ql)?://([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(?::([0-9]{1,5}))?/([A-Za-z0-9._-]+)/#
        guard let match = url.wholeMatch(of: form) else { return nil }
        host = match.1.trimmingCharacters(in: ["[", "]"])
        port = String(match.2 ?? "5432")
        database = String(match.3)
        guard UInt16(port) ?? 0 > 0 else { return nil }
    }

    /// Returns why a URL cannot be configured. Host names pass: their addresses are checked at each connection.
    package static func problem(of url: String, _ policy: AddressPolicy) -> String? {
        guard let host = Self(url)?.host else {
            return "must be postgresql://host:port/database, without user name, password or options"
        }
        return IPNetwork(host) == nil || policy.allows(host) ? nil : "is refused: \(AddressPolicy.refusal(of: host))"
    }

    /// Blocks while it looks up the host, and returns the IP addresses that the policy allows.
    func resolve(_ policy: AddressPolicy) throws -> [String] {
        let addresses = IPNetwork.addresses(ofHost: host)
        guard !addresses.isEmpty else { throw DataActionFailure(.unreachable, "The host \(host) was not found.") }
        let allowed = addresses.filter(policy.allows)
        if allowed.isEmpty { throw DataActionFailure(.unreachable, AddressPolicy.refusal(of: addresses[0]) + ".") }
        return allowed
    }
}
