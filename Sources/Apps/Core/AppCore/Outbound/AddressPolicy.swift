/// Decides which addresses a user-configured URL may reach: public ones, and those that the operator has allowed.
package struct AddressPolicy: Sendable {
    /// All of IPv4, and IPv6's global unicast range. IPv6 loopback, link-local, unique local and multicast are outside
    /// it.
    private static let global = ["0.0.0.0/0", "2000::/3"].compactMap(IPNetwork.init)
    /// Private, shared, loopback, link-local, documentation, benchmarking, tunnel, multicast and reserved ranges.
    private static let special = [
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24",
        "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
        "224.0.0.0/3", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20",
    ].compactMap(IPNetwork.init)
    /// A NAT64 gateway forwards these addresses to the IPv4 address that they contain.
    private static let translated = IPNetwork("64:ff9b::/96")

    private let allowed: [IPNetwork]

    package init(allowing networks: [String]) { allowed = networks.compactMap(IPNetwork.init) }

    /// Returns false also for text that is not an IP address.
    package func allows(_ text: String) -> Bool {
        guard var address = IPNetwork(text) else { return false }
        if Self.translated?.contains(address) == true { address = address.embeddedIPv4 }
        func isIn(_ networks: [IPNetwork]) -> Bool { networks.contains { $0.contains(address) } }
        return isIn(allowed) || (isIn(Self.global) && !isIn(Self.special))
    }

    /// Returns why a URL cannot be configured. Host names pass: their addresses are checked at each connection.
    package func problem(ofURL url: String) -> String? {
        let form = #/https?://(?<host>[A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(?::(?<port>[0-9]{1,5}))?(?:[/?][^#]*)?/#
        guard url.utf8.allSatisfy({ (0x21...0x7E).contains($0) }), let match = url.wholeMatch(of: form),
            (1...65_535).contains(match.port.flatMap { Int($0) } ?? 443)
        else { return "must be an http or https URL in ASCII, without spaces, user name, password or fragment" }
        let host = String(match.host.filter { $0 != "[" && $0 != "]" })
        return IPNetwork(host) == nil || allows(host) ? nil : "is refused: \(Self.refusal(of: host))"
    }

    package static func refusal(of address: String) -> String {
        "\(address) is not a public address, and the operator has not listed it in outbound.allowedNetworks"
    }
}
