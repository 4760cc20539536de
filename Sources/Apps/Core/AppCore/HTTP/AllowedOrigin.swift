import Foundation

/// An entry of a list of allowed origins: a scheme, a host that may begin with `*.`, and a port.
package struct AllowedOrigin: Equatable, Sendable {
    /// The entry that stands for Tandem's own address.
    package static let own = "self"

    private let scheme: String
    private let host: String
    private let port: Int

    /// Accepts what people copy from an address bar: any case, surrounding spaces, a final slash, the default port.
    package init?(_ text: String) {
        let pattern = /(https?):\/\/((?:\*\.)?[a-z0-9_\-]+(?:\.[a-z0-9_\-]+)*|\[[0-9a-f:]+\])(?::([0-9]{1,5}))?\/?/
        guard text.utf8.count <= 300, text.allSatisfy(\.isASCII),
            let match = text.trimmingCharacters(in: .whitespacesAndNewlines).lowercased().wholeMatch(of: pattern)
        else { return nil }
        scheme = String(match.1)
        host = String(match.2)
        port = match.3.flatMap { Int($0) } ?? (scheme == "https" ? 443 : 80)
        guard (1...65_535).contains(port) else { return nil }
    }

    /// The origin as browsers write it: in lower case, and without the default port.
    package var serialized: String {
        "\(scheme)://\(host)" + (port == (scheme == "https" ? 443 : 80) ? "" : ":\(port)")
    }

    /// `*.example.org` covers subdomains at any depth, but not `example.org` itself.
    package func covers(_ origin: AllowedOrigin) -> Bool {
        guard scheme == origin.scheme, port == origin.port else { return false }
        return host.hasPrefix("*.") ? origin.host.hasSuffix(host.dropFirst()) : host == origin.host
    }
}
