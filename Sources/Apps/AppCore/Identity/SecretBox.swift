import Cryptography
import Primitives

/// Encrypts credentials for the database with AES-256-GCM, under keys derived from `keys.secret`.
package struct SecretBox: Sendable {
    let signer: Signer

    /// - Parameter owner: names the record, so that a ciphertext that is copied to another record does not decrypt.
    package func seal(_ secret: String, for owner: String) -> String {
        Base64URL.encode(DataSealer().seal(Array(secret.utf8), with: signer.encryptionKey(for: owner)))
    }

    /// Returns nil if the text was sealed for another owner or under another key.
    package func open(_ sealed: String, for owner: String) -> String? {
        Base64URL.decode(sealed).flatMap { DataSealer().open($0, with: signer.encryptionKey(for: owner)) }
            .map { String(decoding: $0, as: UTF8.self) }
    }
}
