import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// Bad input for trunks and desk phones. No Asterisk runs, so nothing connects to their hosts.
@Suite(.applications) struct PhoneSetupRouteTests {
    /// A change of the valid document, the field that it spoils, and a part of the reason.
    private typealias Mistake = (change: JSONValue, pointer: String, reason: String)

    private let centre: Centre

    init() throws { centre = try Centre() }

    private func phone(of name: String) async throws -> JSONValue {
        try await centre.create("agents", name, centre.inDivision)
        return ["user": .text(try await centre.createUser(name, role: "agent")), "password": "a-long-phone-password"]
    }

    private func expectRefused(_ kind: String, valid: JSONValue, _ mistakes: [Mistake]) async throws {
        let path = "/\(kind)/\(centre.id("Bad"))"
        for (change, pointer, reason) in mistakes {
            let reply = try await centre.admin.send(.put, path, valid.with(["name": "Bad"]).with(change))
            #expect(try reply.pointers() == [pointer], "\(change)")
            let detail = try #require(try reply.json.items(at: "errors").first?.string(at: "detail"))
            #expect(reason.isEmpty || detail.contains(reason), "\(change)")
        }
        try await centre.admin.send(.get, path).refused(404)
        try await centre.create(kind, "Bad", valid)
    }

    @Test func `a bad trunk is refused with the field and the reason`() async throws {
        let trunk: JSONValue = ["host": "127.0.0.1", "authentication": "address", "addresses": ["127.0.0.1"]]
        let digest: JSONValue = ["authentication": "digest", "password": "secret"]
        let taken = digest.with(["username": .text(centre.id("carrier"))])
        let first = try await centre.create("trunks", "First", trunk.with(taken))
        let phone = try await centre.create("desk-phones", "Ann", phone(of: "Ann"))
        let mistakes: [Mistake] = [
            (["host": "sip:127.0.0.1"], "/host", "without sip: or a port"),
            (["host": "127.0.0.1\n[other]"], "/host", ""),
            (["port": 70_000], "/port", "65"),
            (["transport": "udp", "srtp": true], "/srtp", "needs TLS"),
            (["addresses": []], "/addresses", "is required"),
            (["addresses": ["0.0.0.0/0"]], "/addresses/0", "must be an IP address or a range"),
            (["addresses": ["192.0.2.300"]], "/addresses/0", "must be an IP address or a range"),
            (digest.with(["username": "a", "addresses": ["a.example"]]), "/addresses/0", "With registration"),
            (["proxy": "sip:a.example"], "/proxy", "with a port if needed"),
            (["proxy": "a.example:70000"], "/proxy", "with a port if needed"),
            (["fromDomain": "a.example\n"], "/fromDomain", ""),
            (["fromUser": "username"], "/username", "is required"),
            (digest.with(["username": "a", "authUsername": "a@b@c"]), "/authUsername", "letters, digits"),
            (["nationalPrefix": "+"], "/nationalPrefix", "digits"),
            (["keys": "inband", "codecs": ["g722"]], "/keys", "G.722"),
            (digest, "/username", "is required"),
            (["registers": true], "/username", "is required"),
            (["username": "a"], "/password", "is required"),
            (digest.with(["username": "a]b"]), "/username", "letters, digits"),
            (digest.with(["username": "a", "password": "a;b"]), "/password", "semicolons"),
            (digest.with(["username": "a", "password": "secret\n"]), "/password", ""),
            (taken, "/username", "already used by the trunk"),
            (digest.with(["username": .text(phone)]), "/username", "id of a desk phone"),
            (["codecs": ["opus"]], "/codecs/0", "alaw"),
            (["maximumChannels": 0], "/maximumChannels", "1"),
            (["callerId": "Shop"], "/callerId", "international number"),
            (["plusPrefix": "0/"], "/plusPrefix", "digits"),
        ]
        try await expectRefused("trunks", valid: trunk, mistakes)
        #expect(try await !centre.admin.get("/trunks/\(first)").entries().map(\.value).contains("secret"))
    }

    @Test func `a bad desk phone is refused with the field and the reason`() async throws {
        try await centre.create("desk-phones", "First", phone(of: "Bob"))
        let mistakes: [Mistake] = [
            (["password": .null], "/password", "is required"),
            (["password": "short"], "/password", "12"),
            (["password": "a password with spaces"], "/password", "without spaces"),
            (["user": "missing"], "/user", "names no enabled user"),
            (["user": .text(centre.id("Bob"))], "/user", "already used by the desk phone"),
            (["transport": "tcp", "srtp": true], "/srtp", "needs TLS"),
        ]
        try await expectRefused("desk-phones", valid: phone(of: "Ann"), mistakes)
    }

    @Test func `a centre without voice says so`() async throws {
        let ann = try await centre.agent("Ann")
        #expect(try await ann.get("/phone").sorted == ["calls": [], "isAvailable": false])
        #expect(try await centre.admin.get("/telephony/health")["isConfigured"] == false)
        #expect(try await ann.send(.post, "/phone/calls", ["to": "1001"]).refused(409).contains("does not carry calls"))
    }
}
