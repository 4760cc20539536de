import Cryptography
import COpenSSL

/// The secret of a join token, which only its holder has.
public enum JoinSecret {
    /// Bytes of randomness.
    private static let size = 32
    /// Longest text that is looked at.
    static let textLimit = 256

    /// A new one, as text.
    public static func make() -> String { "tandem-join-" + Secrets.hex(Secrets.random(size)) }

    /// What the registry knows of it; 256 bits of randomness need no salt.
    public static func digest(_ secret: String) -> [UInt8] { Digest.of(secret) }
}
