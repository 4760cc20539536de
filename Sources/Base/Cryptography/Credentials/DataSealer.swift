import COpenSSL
public import Primitives

/// Encrypts with OpenSSL's AES-256-GCM (AES-128-GCM for a short key). The result is a random 12-byte nonce, the
/// ciphertext and a 16-byte authentication tag.
///
/// A key may encrypt 2^32 messages before a repeated nonce becomes too likely (NIST SP 800-38D, 8.3).
public struct DataSealer: Sealer {
    private static let (keySize, shortKeySize, nonceSize, proofSize) = (32, 16, 12, 16)
    /// EVP_CTRL_AEAD_GET_TAG and EVP_CTRL_AEAD_SET_TAG.
    private static let (getProof, setProof): (CInt, CInt) = (0x10, 0x11)

    public init() {}

    public func newKey() -> [UInt8] { Secrets.random(Self.keySize) }
    public func newShortKey() -> [UInt8] { Secrets.random(Self.shortKeySize) }

    public func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8] {
        guard let cipher = Self.cipher(for: key) else { preconditionFailure("a key of \(key.count) bytes") }
        let nonce = Secrets.random(Self.nonceSize)
        var (sealed, proof) = (
            [UInt8](repeating: 0, count: content.count), [UInt8](repeating: 0, count: Self.proofSize)
        )
        let isSealed = Self.withContext { context in
            var count: CInt = 0
            return EVP_EncryptInit_ex(context, cipher, nil, key, nonce) == 1
                && EVP_EncryptUpdate(context, &sealed, &count, content, CInt(content.count)) == 1
                && EVP_EncryptFinal_ex(context, nil, &count) == 1
                && EVP_CIPHER_CTX_ctrl(context, Self.getProof, CInt(Self.proofSize), &proof) == 1
        }
        precondition(isSealed, "OpenSSL does not seal: \(OpenSSLErrors.drainText())")
        return nonce + sealed + proof
    }

    public func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]? {
        let count = sealed.count - Self.nonceSize - Self.proofSize
        guard count >= 0, let cipher = Self.cipher(for: key) else { return nil }
        let (nonce, content) = (Array(sealed.prefix(Self.nonceSize)), Array(sealed[Self.nonceSize...].prefix(count)))
        var (opened, proof) = ([UInt8](repeating: 0, count: count), Array(sealed.suffix(Self.proofSize)))
        let isWhole = Self.withContext { context in
            var count: CInt = 0
            return EVP_DecryptInit_ex(context, cipher, nil, key, nonce) == 1
                && EVP_DecryptUpdate(context, &opened, &count, content, CInt(content.count)) == 1
                && EVP_CIPHER_CTX_ctrl(context, Self.setProof, CInt(Self.proofSize), &proof) == 1
                && EVP_DecryptFinal_ex(context, nil, &count) == 1
        }
        if !isWhole { ERR_clear_error() }
        return isWhole ? opened : nil
    }

    private static func cipher(for key: [UInt8]) -> OpaquePointer? {
        switch key.count {
        case keySize: EVP_aes_256_gcm()
        case shortKeySize: EVP_aes_128_gcm()
        default: nil
        }
    }

    private static func withContext(_ body: (OpaquePointer) -> Bool) -> Bool {
        guard let context = EVP_CIPHER_CTX_new() else { return false }
        defer { EVP_CIPHER_CTX_free(context) }
        return body(context)
    }
}
