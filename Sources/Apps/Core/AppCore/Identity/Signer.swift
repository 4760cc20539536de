import Cryptography
import Foundation
import Primitives
import TandemSDK

/// Signs values that clients hold, such as session cookies and widget tokens. The values are readable, not secret.
package struct Signer: Sendable {
    private static let keySize = 32
    /// Longer texts are refused unread.
    private static let textLimit = 8 << 10

    private let key: [UInt8]

    package init(key: [UInt8]) { self.key = key }

    /// Reads the key that all instances share, and creates the file if it is missing.
    init(keyFile: String) throws {
        let file = URL(filePath: keyFile)
        if !FileManager.default.fileExists(atPath: keyFile) {
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            // Linked into place, so that the file is complete and two instances that start together agree on it.
            let draft = "\(keyFile).\(getpid())"
            let text = Array((Secrets.hex(Secrets.random(Self.keySize)) + "\n").utf8)
            let descriptor = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
            if write(descriptor, text, text.count) == text.count, fsync(descriptor) == 0 { link(draft, keyFile) }
            close(descriptor)
            unlink(draft)
        }
        key = Array(try Settings.secret(in: keyFile).utf8)
        guard key.count >= Self.keySize else {
            throw StartupError("\(keyFile) must hold a random secret of at least \(Self.keySize) characters.")
        }
    }

    /// - Parameter purpose: keeps a value that was signed for one use from being accepted for another.
    package func sign(_ value: some Encodable, for purpose: String) throws -> String {
        let content = Base64URL.encode(try TandemJSON.encode(value))
        return "\(content).\(signature(content, purpose))"
    }

    /// Returns nil if the text was not signed with this key for this purpose.
    package func verify<Value: Decodable>(_ text: String, for purpose: String, as type: Value.Type) -> Value? {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard text.utf8.count <= Self.textLimit, parts.count == 2,
            Secrets.areEqual(Array(parts[1].utf8), Array(signature(parts[0], purpose).utf8))
        else { return nil }
        return Base64URL.decode(parts[0]).flatMap { try? TandemJSON.decode(type, from: $0) }
    }

    /// Identifies the key without revealing it.
    var fingerprint: String { signature("", "fingerprint") }

    /// Derives a 256-bit key. No signature equals it, because no purpose starts with NUL.
    func encryptionKey(for owner: String) -> [UInt8] { Secrets.hmac([0] + owner.utf8, key: key) }

    private func signature(_ content: String, _ purpose: String) -> String {
        Base64URL.encode(Secrets.hmac(Array("\(purpose) \(content)".utf8), key: key))
    }

    /// Returns 128 random bits as an identifier.
    package static func randomID() -> String { Secrets.hex(Secrets.random(16)) }
}
