import AppCore
import Primitives
import Testing

/// Pure checks: nothing here opens a connection.
@Suite struct AddressPolicyTests {
    private let strict = AddressPolicy(allowing: [])

    @Test(arguments: [
        "0.0.0.0", "10.255.255.255", "100.64.0.1", "127.9.9.9", "169.254.1.1", "172.16.0.0", "172.31.255.255",
        "192.168.1.1", "198.19.0.1", "224.0.0.1", "255.255.255.255", "::", "::1", "::10.0.0.1", "::ffff:10.0.0.1",
        "::ffff:7f00:1", "64:ff9b::a00:1", "64:ff9b:1::1", "2002:a00:1::", "2001::1", "fd00::1", "fe80::1",
        "fe80::1%eth0", "ff02::1", "", "example.com",
    ])
    func `addresses that are not public are refused`(address: String) { #expect(!strict.allows(address)) }

    @Test(arguments: ["11.0.0.0", "100.128.0.0", "172.15.255.255", "172.32.0.0", "2600::1", "64:ff9b::b00:1"])
    func `public addresses are allowed`(address: String) { #expect(strict.allows(address)) }

    @Test func `the operator's ranges allow exactly their addresses`() {
        let policy = AddressPolicy(allowing: ["10.1.0.0/16", "fd00::1"])
        let addresses = ["10.1.255.255", "::ffff:10.1.0.1", "fd00::1", "10.2.0.0", "fd00::2"]
        #expect(addresses.map(policy.allows) == [true, true, true, false, false])
    }

    @Test(arguments: ["/", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/8/8", "10.0.0", "::/129", "::1\0x"])
    func `malformed ranges do not parse`(text: String) { #expect(IPNetwork(text) == nil) }

    @Test func `a range contains an address exactly if they differ only after the prefix`() throws {
        var random = SeededRandom(seed: 1)
        func text(_ bits: UInt32) -> String { [24, 16, 8, 0].map { "\((bits >> $0) & 255)" }.joined(separator: ".") }
        for _ in 0..<2_000 {
            let base = UInt32(truncatingIfNeeded: random.next())
            let (length, flipped) = (random.next() % 33, random.next() % 32)
            let range = try #require(IPNetwork("\(text(base))/\(length)"))
            let address = try #require(IPNetwork(text(base ^ (0x8000_0000 >> flipped))))
            #expect(range.contains(address) == (flipped >= length))
        }
    }

    @Test func `only plain http and https URLs can be configured`() {
        for url in ["https://crm.example/hook?key=a%20b", "http://crm.example:8080", "https://[2600::1]/"] {
            #expect(strict.problem(ofURL: url) == nil)
        }
        for url in [
            "ftp://crm.example", "crm.example", "https://", "https://ann:pw@crm.example", "https://crm.example/a b",
            "https://crm.example/\r\n", "https://crm.example:65536", "https://crm.example/#a", "http://10.0.0.1/",
            "http://[::1]:80",
        ] {
            #expect(strict.problem(ofURL: url) != nil, "\(url)")
        }
    }
}
