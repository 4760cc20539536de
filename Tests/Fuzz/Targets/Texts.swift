import Cluster
import Primitives
import Routing
import Cryptography

/// Short texts that clients send: ids that we gave them, positions, tokens.
enum Texts {
    /// A key of RFC 8037, appendix A.
    private static let verifier = try? TokenVerifier(
        keySet: #"{"keys":[{"kty":"OKP","crv":"Ed25519","kid":"k","x":"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}]}"#
    )

    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        let text = String(decoding: bytes, as: UTF8.self)
        try expectStable("position", bytes) { try rewritten($0) { EventPosition(text: $0)?.text } }
        try expectStable("feed position", bytes) { try rewritten($0) { FeedPosition(text: $0)?.text } }
        try expectStable("offer", bytes) { try rewritten($0) { OfferID(text: $0)?.text } }
        try expectStable("segment", bytes) { try rewritten($0) { SegmentID(text: $0)?.text } }
        _ = try? TokenVerifier(keySet: text)
        if (try? verifier?.verify(text, now: .zero)) != nil {
            throw FuzzTarget.Finding(description: "a token that nobody signed is good")
        }
    }

    private struct Refusal: Error {}

    private static func rewritten(_ bytes: [UInt8], _ rewrite: (String) -> String?) throws -> [UInt8] {
        guard let text = rewrite(String(decoding: bytes, as: UTF8.self)) else { throw Refusal() }
        return Array(text.utf8)
    }
}
