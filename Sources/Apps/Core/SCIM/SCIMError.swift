import JSONDocuments

/// An error response (RFC 7644 section 3.12).
package struct SCIMError: Error {
    package enum Kind: String, Sendable {
        case invalidFilter, invalidPath, invalidSyntax, invalidValue, mutability, noTarget, uniqueness
    }

    package let status: Int
    package let kind: Kind?
    package let detail: String

    package init(_ kind: Kind, _ detail: String) {
        status = kind == .uniqueness ? 409 : 400
        self.kind = kind
        self.detail = detail
    }

    package init(status: Int, _ detail: String) {
        self.status = status
        kind = nil
        self.detail = detail
    }

    package var json: JSONValue {
        .fields([
            "schemas": ["urn:ietf:params:scim:api:messages:2.0:Error"], "status": .text("\(status)"),
            "scimType": kind.map { .text($0.rawValue) }, "detail": .text(detail),
        ])
    }
}
