import AppCore
import Channels
import Cryptography
import Foundation

/// The parameters of a webhook call. Empty and repeated ones stay, because the signature covers them.
package struct TwilioForm {
    private static let sizeLimit = 64 << 10

    private var values: [String: Set<String>] = [:]

    package init(_ body: [UInt8]) throws {
        guard body.count <= Self.sizeLimit else {
            throw Problem.malformed("The form is larger than \(Self.sizeLimit >> 10) KB.")
        }
        for pair in String(decoding: body, as: UTF8.self).replacing("+", with: " ").split(separator: "&") {
            let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                .map { $0.removingPercentEncoding ?? String($0) }
            values[sides[0], default: []].insert(sides.count == 2 ? sides[1] : "")
        }
    }

    subscript(name: String) -> String? { values[name]?.filter { !$0.isEmpty }.min() }

    /// Twilio signs the URL and the sorted parameters. It includes the URL's port in some cases only.
    package func hasSignature(_ signature: String, url: String, token: String) -> Bool {
        var content = ""
        for (name, texts) in values.sorted(by: { $0.key < $1.key }) {
            for text in texts.sorted() { content += name + text }
        }
        guard var address = URLComponents(string: url) else { return false }
        let ports: [Int?] = [nil, address.port ?? (address.scheme == "https" ? 443 : 80)]
        return ports.contains { port in
            address.port = port
            let digest = Secrets.hmacSHA1(Array("\(address.string ?? url)\(content)".utf8), key: Array(token.utf8))
            return signature.equalsInConstantTime(Data(digest).base64EncodedString())
        }
    }
}
