import AppCore
import Asterisk
import Cryptography

/// The trunks and phones as the proxy knows them. It identifies their requests, and names the endpoint to Asterisk.
package struct ProxyPlan: Sendable {
    private static let nowhere = "0.0.0.0/32"

    package private(set) var entries: ProxyFolder.Entries = [:]
    /// Equal on all machines that have the same trunks and phones.
    package private(set) var version = ""

    package init(_ plan: DialPlan, key: String) {
        var ranges: [String] = []
        var names: [String] = []
        for (id, trunk) in plan.trunks.filter(\.value.enabled).sorted(by: { $0.key < $1.key }) {
            add(id, trunk, key: key)
            guard let endpoint = trunk.unchallengedEndpoint(id) else { continue }
            if let list = Self.ranges(among: trunk.sources) { ranges.append("\(endpoint)|\(list)") }
            names += trunk.sources.filter { IPNetwork($0) == nil }.map { "\(endpoint)|\($0)" }
        }
        for (index, entry) in ranges.enumerated() { entries["ranges/\(index)"] = entry }
        for (index, entry) in names.enumerated() {
            entries["names/\(index)"] = entry
            entries["named/\(entry)"] = "yes"
        }
        for (id, phone) in plan.phones where phone.password != nil {
            entries["phone/\(id)"] = phone.transport.rawValue
            entries["password/\(id)"] = phone.password
        }
        version = Self.version(of: entries, and: SIPEndpoints.configuration(of: plan), key: key)
    }

    /// Returns a digest that reveals none of the passwords.
    package static func version(of entries: ProxyFolder.Entries, and text: String = "", key: String) -> String {
        digest(of: entries.map { "\($0) \($1)\n" }.sorted().joined() + text, key: key)
    }

    /// Returns the secret mark in the contact that a trunk registers. It is the same on all machines.
    static func line(of trunk: Trunk, id: String, key: String) -> String {
        let binding = [id, trunk.registeredAddress, trunk.host, trunk.proxy, trunk.transport.rawValue]
        return "t-" + digest(of: binding.map { $0 ?? "" }.joined(separator: " "), key: key)
    }

    private mutating func add(_ id: String, _ trunk: Trunk, key: String) {
        if let name = trunk.digestEndpoint { entries["password/\(name)"] = trunk.password }
        for name in trunk.endpoints(id) {
            entries["permit/\(name)"] = trunk.permittedRanges(of: name).map { Self.ranges(among: $0) ?? Self.nowhere }
            entries["verifies/\(name)"] = trunk.certifiedName
        }
        guard trunk.registers else { return }
        let line = Self.line(of: trunk, id: id, key: key)
        entries["registers/\(line)"] = "yes"
        if trunk.usesLine { entries["line/\(line)"] = trunk.unchallengedEndpoint(id) }
    }

    private static func ranges(among addresses: [String]) -> String? {
        let ranges = addresses.filter { IPNetwork($0) != nil }.map {
            $0.contains("/") ? $0 : $0 + ($0.contains(":") ? "/128" : "/32")
        }
        return ranges.isEmpty ? nil : ranges.joined(separator: ",")
    }

    private static func digest(of text: String, key: String) -> String {
        Secrets.hex(Array(Secrets.hmac(Array(text.utf8), key: Array(key.utf8)).prefix(12)))
    }
}
