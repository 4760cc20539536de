import Cryptography
import Foundation
import JSONDocuments
import OperatorCommands
import Primitives
import Testing

@Suite struct DevCredentialsTests {
    private let folder = ScratchFolder()

    private func day(_ number: Int64) -> Instant { .zero + .seconds(1_800_000_000 + number * 86_400) }

    private func credentials(testClock: Bool = false) -> DevCredentials {
        DevCredentials(layout: DevLayout(directory: folder.path, port: 8080, nodeCount: 2), testClock: testClock)
    }

    /// Prepares the folder on a later day, and returns the files that changed.
    private func replaced(onDay number: Int64) throws -> [String] {
        let names = ["authority.pem", "n1.pem", "n2.pem", "tokens.key", "jwks.json"]
        let before = names.map { try? folder.read("certs/" + $0) }
        try credentials().prepare(now: day(number))
        return try zip(names, before).filter { try folder.read("certs/" + $0) != $1 }.map(\.0)
    }

    private func claims(_ name: String, onDay number: Int64) throws -> TokenClaims {
        let tokens = try JSONValue(json: Array(try folder.read("tokens.json").utf8))
        return try TokenVerifier(keySet: try folder.read("certs/jwks.json"))
            .verify(try #require(tokens[name]).shown, now: day(number))
    }

    @Test func `certificates are renewed before they expire, and the signing key never`() throws {
        #expect(try replaced(onDay: 0).count == 5)
        #expect(try replaced(onDay: 300) == [])
        #expect(try replaced(onDay: 400) == ["n1.pem", "n2.pem"])
        #expect(try replaced(onDay: 6_900) == ["n1.pem", "n2.pem"])
        #expect(try replaced(onDay: 7_000) == ["authority.pem", "n1.pem", "n2.pem"])
    }

    @Test func `a missing or damaged file is replaced`() throws {
        try credentials().prepare(now: day(0))
        try folder.create("certs/n1.pem", "damaged")
        try FileManager.default.removeItem(atPath: folder["certs/n2.key"])
        try FileManager.default.removeItem(atPath: folder["certs/jwks.json"])
        #expect(try replaced(onDay: 1) == ["n1.pem", "n2.pem", "jwks.json"])
    }

    @Test func `role tokens cover all divisions and agent tokens their own, for 30 days`() throws {
        try credentials().prepare(now: day(0))
        let centre = try CentreFile(yaml: "agents: [{id: a, division: north}]")
        try credentials().writeTokens(TokenPlan(development: centre), now: day(0))
        #expect(try claims("supervisor", onDay: 29).divisions == ["*"])
        #expect(try claims("agent:a", onDay: 29).divisions == ["north"])
        #expect(throws: TokenError.self) { try claims("admin", onDay: 31) }
    }

    @Test func `with the test clock, tokens and certificates outlast ten years`() throws {
        try credentials().prepare(now: day(0))
        try credentials(testClock: true).prepare(now: day(0))
        try credentials(testClock: true).writeTokens(TokenPlan(development: nil), now: day(0))
        #expect(try claims("admin", onDay: 3_660).roles == ["admin"])
        #expect(try CertificateDetails(file: folder["certs/n1.pem"]).notAfter > day(3_660))
    }
}
