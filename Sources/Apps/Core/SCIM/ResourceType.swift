import Foundation
import JSONDocuments

/// The resources that Tandem serves, with their attributes (RFC 7643 section 4).
package enum ResourceType: String, CaseIterable, Sendable {
    case user = "User"
    case group = "Group"

    private static let valueLimit = 50
    private static let memberLimit = 20_000

    package var endpoint: String { rawValue + "s" }

    /// The attribute that is required, and unique whatever its case.
    package var nameAttribute: String { self == .user ? "userName" : "displayName" }

    var root: Attribute { self == .user ? Self.userRoot : Self.groupRoot }

    var extensions: [Attribute] { self == .user ? [Self.enterprise] : [] }

    /// Checks a whole resource, and returns its writable attributes.
    package func normalized(_ resource: JSONValue) throws -> JSONValue {
        guard let document = try root.normalizedItem(resource),
            document[nameAttribute]?.text?.allSatisfy(\.isWhitespace) == false
        else { throw SCIMError(.invalidValue, "\(nameAttribute) is required.") }
        return document
    }

    /// The attributes of every resource, which belong to no schema.
    static let common: [Attribute] = [
        Attribute(name: "id", isCaseExact: true, isReadOnly: true), Attribute(name: "externalId", isCaseExact: true),
        Attribute(
            name: "meta", type: .complex, isReadOnly: true,
            children: strings("resourceType location") + [
                Attribute(name: "created", type: .dateTime), Attribute(name: "lastModified", type: .dateTime),
            ]),
    ]

    private static let enterprise: Attribute = {
        let reference = Attribute(name: "$ref", type: .reference, isCaseExact: true, referenceType: "User")
        let manager = Attribute(name: "manager", type: .complex, children: strings("value") + [reference])
        return Attribute(
            name: "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User", type: .complex,
            children: strings("employeeNumber costCenter organization division department") + [manager])
    }()

    private static let userRoot: Attribute = {
        func list(_ name: String, of children: String) -> Attribute {
            Attribute(
                name: name, type: .complex, valueLimit: valueLimit,
                children: strings(children) + [Attribute(name: "primary", type: .boolean)])
        }
        var all = common + [Attribute(name: "userName", isRequired: true)]
        all.append(
            Attribute(
                name: "name", type: .complex,
                children: strings("formatted familyName givenName middleName honorificPrefix honorificSuffix")))
        all += strings("displayName nickName title userType preferredLanguage locale timezone")
        all.append(Attribute(name: "profileUrl", type: .reference, referenceType: "external"))
        all.append(Attribute(name: "active", type: .boolean))
        all += ["emails", "phoneNumbers", "ims", "photos", "entitlements", "roles"].map {
            list($0, of: "value display type")
        }
        all.append(list("addresses", of: "formatted streetAddress locality region postalCode country type"))
        all += [references("groups", to: "Group", isReadOnly: true), enterprise]
        return Attribute(name: "urn:ietf:params:scim:schemas:core:2.0:User", type: .complex, children: all)
    }()

    private static let groupRoot = Attribute(
        name: "urn:ietf:params:scim:schemas:core:2.0:Group", type: .complex,
        children: common + [
            Attribute(name: "displayName", isRequired: true), references("members", to: "User", isReadOnly: false),
        ])

    private static func strings(_ names: String) -> [Attribute] {
        names.split(separator: " ").map { Attribute(name: String($0)) }
    }

    private static func references(_ name: String, to target: String, isReadOnly: Bool) -> Attribute {
        let children: [Attribute] = [
            Attribute(name: "value", isCaseExact: true, isReadOnly: isReadOnly),
            Attribute(name: "$ref", type: .reference, isCaseExact: true, isReadOnly: isReadOnly, referenceType: target),
            Attribute(name: "display", isReadOnly: true),
        ]
        return Attribute(
            name: name, type: .complex, valueLimit: memberLimit, isReadOnly: isReadOnly, children: children)
    }
}
