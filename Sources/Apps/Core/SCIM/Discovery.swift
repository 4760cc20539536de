import JSONDocuments

/// The documents that describe the service (RFC 7644 section 4).
package struct Discovery {
    private let base: String

    /// - Parameter base: the service's URL.
    package init(base: String) { self.base = base }

    /// Returns nil if there is no such document.
    package func document(_ endpoint: String, id: String) -> JSONValue? {
        let all: [JSONValue]
        switch endpoint {
        case "ServiceProviderConfig": return id.isEmpty ? configuration : nil
        case "ResourceTypes": all = ResourceType.allCases.map(resourceType)
        case "Schemas":
            all =
                ResourceType.allCases.map { schema($0.root, name: $0.rawValue) }
                + ResourceType.user.extensions.map { schema($0, name: "EnterpriseUser") }
        default: return nil
        }
        return id.isEmpty ? Search.listResponse(all, total: all.count) : all.first { $0["id"]?.text == id }
    }

    private var configuration: JSONValue {
        let unsupported: JSONValue = ["supported": false]
        let scheme: JSONValue = [
            "type": "oauthbearertoken", "name": "OAuth Bearer Token",
            "description": "The secret or an access token of an API client with provisioning turned on.",
        ]
        let features: JSONValue = [
            "patch": ["supported": true],
            "filter": ["supported": true, "maxResults": .integer(Int64(Search.pageLimit))],
            "bulk": ["supported": false, "maxOperations": 0, "maxPayloadSize": 0], "changePassword": unsupported,
            "sort": unsupported, "etag": unsupported, "authenticationSchemes": [scheme],
        ]
        return described(features, as: "ServiceProviderConfig", at: "ServiceProviderConfig")
    }

    private func resourceType(_ type: ResourceType) -> JSONValue {
        let extensions: [JSONValue] = type.extensions.map { ["schema": .text($0.name), "required": false] }
        let body: JSONValue = [
            "id": .text(type.rawValue), "name": .text(type.rawValue), "endpoint": .text("/\(type.endpoint)"),
            "schema": .text(type.root.name), "schemaExtensions": .list(extensions),
        ]
        return described(body, as: "ResourceType", at: "ResourceTypes/\(type.rawValue)")
    }

    private func schema(_ root: Attribute, name: String) -> JSONValue {
        let foreign: [String] = (ResourceType.common + ResourceType.user.extensions).map(\.name)
        let attributes = root.children.filter { !foreign.contains($0.name) }.map(definition)
        return described(
            ["id": .text(root.name), "name": .text(name), "attributes": .list(attributes)], as: "Schema",
            at: "Schemas/\(root.name)")
    }

    private func definition(_ attribute: Attribute) -> JSONValue {
        let fields: JSONValue = [
            "name": .text(attribute.name), "type": .text(attribute.type.rawValue),
            "multiValued": .flag(attribute.valueLimit != nil), "required": .flag(attribute.isRequired),
            "caseExact": .flag(attribute.isCaseExact),
            "mutability": .text(attribute.isReadOnly ? "readOnly" : "readWrite"),
            "returned": "default", "uniqueness": .text(attribute.isRequired ? "server" : "none"),
        ]
        return fields.setting("referenceTypes", to: attribute.referenceType.map { .list([.text($0)]) })
            .setting("subAttributes", to: attribute.type == .complex ? .list(attribute.children.map(definition)) : nil)
    }

    private func described(_ body: JSONValue, as type: String, at path: String) -> JSONValue {
        body.setting("schemas", to: [.text("urn:ietf:params:scim:schemas:core:2.0:\(type)")])
            .setting("meta", to: ["resourceType": .text(type), "location": .text("\(base)/\(path)")])
    }
}
