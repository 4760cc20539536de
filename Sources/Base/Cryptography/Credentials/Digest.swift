/// What stands for a text that is not to be read (SHA-256).
public enum Digest {
    public static let size = 32

    public static func of(_ text: String) -> [UInt8] { Secrets.sha256(Array(text.utf8)) }
}
