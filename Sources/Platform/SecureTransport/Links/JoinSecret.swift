import Cryptography
import COpenSSL

/// The secret of a join token, which only its holder has.
public enum JoinSecret {
    /// Bytes of randomness.
    private static let size = 32
    /// The maximum length of a secret.
    static let textLimit = 256

    /// Returns a new secret, as text.
    public static func make() -> String { "tandem-join-" + Secrets.hex(Secrets.random(size)) }

    /// Returns the digest that the registry stores. 256 random bits need no salt.
    public static func digest(_ secret: String) -> [UInt8] { Digest.of(secret) }
}
