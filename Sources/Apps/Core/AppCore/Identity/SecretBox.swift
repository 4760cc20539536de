import Cryptography
import Primitives

/// Encrypts credentials for the database with AES-256-GCM, under keys derived from `keys.secret`.
package struct SecretBox: Sendable {
    let signer: Signer

    /// - Parameter owner: names the record, so that a ciphertext that is copied to another record does not decrypt.
    package func seal(_ secret: String, for owner: String) -> String {
        Base64URL.encode(seal(bytes: Array(secret.utf8), for: owner))
    }

    /// Returns nil if the text was sealed for another owner or under another key.
    package func open(_ sealed: String, for owner: String) -> String? {
        Base64URL.decode(sealed).flatMap { open(bytes: $0, for: owner) }.map { String(decoding: $0, as: UTF8.self) }
    }

    package func seal(bytes: [UInt8], for owner: String) -> [UInt8] {
        DataSealer().seal(bytes, with: signer.encryptionKey(for: owner))
    }

    package func open(bytes: [UInt8], for owner: String) -> [UInt8]? {
        DataSealer().open(bytes, with: signer.encryptionKey(for: owner))
    }
}
