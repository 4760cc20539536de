import Cryptography
import Foundation

/// A symmetric key of the Standard Webhooks specification.
package struct SigningSecret: Sendable {
    package static let rule = "must be whsec_ followed by 24 to 64 random bytes in Base64"
    private static let prefix = "whsec_"

    private let key: [UInt8]

    package init?(_ text: String) {
        guard text.hasPrefix(Self.prefix), let key = Data(base64Encoded: String(text.trimmingPrefix(Self.prefix))),
            (24...64).contains(key.count)
        else { return nil }
        self.key = Array(key)
    }

    /// Returns one entry of the header `webhook-signature`.
    package func signature(id: String, timestamp: Int, body: String) -> String {
        "v1," + Data(Secrets.hmac(Array("\(id).\(timestamp).\(body)".utf8), key: key)).base64EncodedString()
    }
}
