import AppCore
import Cryptography
import Foundation
import Primitives
import Testing
import WebChat

struct SignedIdentityTests {
    private static let secret = String(repeating: "s", count: 32)
    private static let claims = #""sub": "42", "exp": 1060, "email": "maya@example.com""#

    private func token(_ claims: String) -> String {
        let signed = [#"{"alg": "HS256"}"#, "{\(claims)}"].map { Base64URL.encode(Array($0.utf8)) }.joined(
            separator: ".")
        return "\(signed).\(Base64URL.encode(Secrets.hmac(Array(signed.utf8), key: Array(Self.secret.utf8))))"
    }

    private func read(_ token: String, for deployment: String = "shop") throws -> SignedIdentity {
        try SignedIdentity(token, for: deployment, secrets: [Self.secret], now: Date(timeIntervalSince1970: 1_000))
    }

    @Test func `a user is the same by number and by text, but only within a deployment`() throws {
        let subject = try read(token(Self.claims)).subject
        #expect(try read(token(#""sub": 42, "exp": 1060.5"#)).subject == subject)
        #expect(try read(token(Self.claims), for: "other").subject != subject)
    }

    @Test func `an address that the site has not verified is left out`() throws {
        #expect(try read(token(Self.claims)).email == "maya@example.com")
        #expect(try read(token(Self.claims + #", "email_verified": false"#)).email == nil)
    }

    @Test(arguments: [(#""nbf": 2000"#, "nbf"), (#""name": ["Maya"]"#, "name"), (#""aud": ["a", "b"]"#, "aud")])
    func `a wrong claim is named`(claim: String, name: String) {
        let problem = #expect(throws: Problem.self) { try read(token("\(Self.claims), \(claim)")) }
        #expect(problem?.detail.contains(name) == true)
    }

    @Test func `no changed or shortened token is accepted`() {
        let valid = Array(token(Self.claims).utf8)
        // The last character also has bits that encode nothing.
        for index in valid.indices.dropLast() {
            for byte in "A_.=é".utf8 where byte != valid[index] {
                var changed = valid
                changed[index] = byte
                #expect(throws: Problem.self) { try read(String(decoding: changed, as: UTF8.self)) }
            }
            #expect(throws: Problem.self) { try read(String(decoding: valid[...index], as: UTF8.self)) }
        }
    }
}
