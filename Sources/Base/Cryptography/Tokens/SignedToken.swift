import Primitives

/// A JSON Web Signature in compact form (RFC 7515), parsed but not verified. ``JSONWebKeySet/verify(_:)`` returns its
/// payload.
public struct SignedToken: Sendable {
    /// The longest token, in bytes. One that lists 200 groups has about 11 KiB.
    public static let sizeLimit = 32 << 10

    let header: TokenFormat.Header
    let algorithm: SignatureAlgorithm
    let signedBytes: [UInt8]
    let signature: [UInt8]
    let unverifiedPayload: [UInt8]

    public init(_ text: String) throws(TokenError) {
        guard text.utf8.count <= Self.sizeLimit else { throw .tooLong(text.utf8.count) }
        let parts = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        guard parts.count == 3 else { throw .malformed("it has \(parts.count) parts instead of three") }
        let decoded: [[UInt8]?] = parts.map { Base64URL.decode(String(decoding: $0, as: UTF8.self)) }
        guard let headerBytes = decoded[0], let header = TokenFormat.decode(TokenFormat.Header.self, from: headerBytes)
        else { throw .malformed("the header cannot be read") }
        guard let algorithm = SignatureAlgorithm(name: header.alg) else {
            throw .algorithm(TokenFormat.printable(header.alg))
        }
        guard header.crit == nil else { throw .malformed("it needs extensions that are not supported") }
        guard let payload = decoded[1] else { throw .malformed("the claims cannot be read") }
        guard let signature = decoded[2] else { throw .malformed("the signature cannot be read") }
        self.header = header
        self.algorithm = algorithm
        self.signature = signature
        signedBytes = Array(text.utf8.dropLast(parts[2].count + 1))
        unverifiedPayload = payload
    }
}
