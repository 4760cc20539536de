import COpenSSL

/// What stands for a text that is not to be read (SHA-256).
public enum Digest {
    public static let size = 32

    public static func of(_ text: String) -> [UInt8] {
        let text = Array(text.utf8)
        var digest = [UInt8](repeating: 0, count: size)
        let isDone = EVP_Digest(text, text.count, &digest, nil, EVP_sha256(), nil) == 1
        precondition(isDone, "OpenSSL cannot: \(OpenSSLErrors.drainText())")
        return digest
    }
}
