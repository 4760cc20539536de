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
    /// Decoded values by their signed text, which a client repeats with every request.
    private let verified = ExpiringCache<String, (purpose: String, value: any Sendable)>(
        lifetime: 300, capacity: 60_000)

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
    package func verify<Value: Decodable & Sendable>(_ text: String, for purpose: String, as type: Value.Type) -> Value?
    {
        guard text.utf8.count <= Self.textLimit else { return nil }
        let now = Date()
        if let known = verified.value(for: text, now: now) {
            guard known.purpose == purpose else { return nil }
            if let value = known.value as? Value { return value }
        }
        guard let dot = text.utf8.lastIndex(of: UInt8(ascii: ".")) else { return nil }
        let content = String(decoding: text.utf8[..<dot], as: UTF8.self)
        guard Secrets.areEqual(Array(text.utf8[dot...].dropFirst()), Array(signature(content, purpose).utf8)),
            let bytes = Base64URL.decode(content), let value = try? TandemJSON.decode(type, from: bytes)
        else { return nil }
        verified.set((purpose, value), for: text, now: now)
        return value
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
