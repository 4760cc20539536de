import CCurl
import Foundation

/// An IP address or CIDR range. IPv4 is held in its IPv6-mapped form, so both spellings of an address are equal.
package struct IPNetwork: Sendable {
    private static let mappedPrefix: UInt128 = 0xFFFF << 32

    private var bits: UInt128
    private var prefixLength = 128

    /// Parses `10.1.2.3`, `10.0.0.0/8` or `fd00::/8`.
    package init?(_ text: String) {
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        let isIPv6 = text.contains(":")
        var bytes = [UInt8](repeating: 0, count: isIPv6 ? 16 : 4)
        guard !text.utf8.contains(0), inet_pton(isIPv6 ? AF_INET6 : AF_INET, String(parts[0]), &bytes) == 1 else {
            return nil
        }
        bits = bytes.reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
        if !isIPv6 { bits |= Self.mappedPrefix }
        guard parts.count == 2 else { return }
        let width = bytes.count * 8
        guard parts[1].allSatisfy(\.isNumber), let length = Int(parts[1]), length <= width else { return nil }
        prefixLength = 128 - width + length
    }

    /// Returns a socket address in numeric form, or an empty text if it has none.
    package static func text(of address: UnsafePointer<sockaddr>, length: socklen_t) -> String {
        var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        guard getnameinfo(address, length, &text, socklen_t(NI_MAXHOST), nil, 0, NI_NUMERICHOST) == 0 else { return "" }
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }

    /// Blocks while it looks up a host. Returns no address if that fails.
    package static func addresses(ofHost host: String) -> [String] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &list) == 0, let list else { return [] }
        defer { freeaddrinfo(list) }
        return sequence(first: list) { $0.pointee.ai_next }.map {
            text(of: $0.pointee.ai_addr, length: $0.pointee.ai_addrlen)
        }
    }

    package func contains(_ other: IPNetwork) -> Bool {
        other.prefixLength >= prefixLength && (bits ^ other.bits).leadingZeroBitCount >= prefixLength
    }

    /// The IPv4 address in the last four bytes.
    var embeddedIPv4: IPNetwork {
        var address = self
        address.bits = Self.mappedPrefix | (bits & 0xFFFF_FFFF)
        return address
    }
}
