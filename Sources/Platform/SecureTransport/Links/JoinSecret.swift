public import Cryptography
import COpenSSL

/// The secret of a join token, which only its holder has.
public enum JoinSecret {
    /// Bytes of randomness.
    private static let size = 32
    /// Longest text that is looked at.
    static let textLimit = 256

    /// A new one, as text.
    /// - Throws: ``CredentialError`` when the system gives no randomness.
    public static func make() throws(CredentialError) -> String {
        var bytes = [UInt8](repeating: 0, count: size)
        guard RAND_bytes(&bytes, CInt(bytes.count)) == 1 else { throw .openSSL(OpenSSLErrors.drainText()) }
        return "tandem-join-"
            + bytes.map { byte in
                String(byte >> 4, radix: 16) + String(byte & 15, radix: 16)
            }.joined()
    }

    /// What the registry knows of it; 256 bits of randomness need no salt.
    public static func digest(_ secret: String) -> [UInt8] { Digest.of(secret) }
}
