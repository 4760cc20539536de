/// The SHA-256 digest of a text, for use where the text itself must not be readable.
public enum Digest {
    public static let size = 32

    public static func of(_ text: String) -> [UInt8] { Secrets.sha256(Array(text.utf8)) }
}
