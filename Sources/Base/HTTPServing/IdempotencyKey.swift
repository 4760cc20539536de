package import JSONDocuments

/// The rules of the `Idempotency-Key` header, which both servers share.
package enum IdempotencyKey {
    package static let header = "Idempotency-Key"
    package static let rule = "The \(header) must have 1 to \(limit) visible ASCII characters"
    package static let reuseDetail = "This \(header) came with another body before. Nothing changed. Use a new key."
    private static let limit = 255

    /// The header as a parameter of an OpenAPI operation.
    package static var parameter: JSONValue {
        [
            "name": .text(header), "in": "header", "required": false,
            "description": "Makes retries safe for 24 hours.", "schema": Schema.text(1...limit, "^[!-~]+$").openAPI,
        ]
    }

    package static func isValid(_ key: String) -> Bool {
        (1...limit).contains(key.utf8.count) && key.utf8.allSatisfy { (0x21...0x7E).contains($0) }
    }
}
