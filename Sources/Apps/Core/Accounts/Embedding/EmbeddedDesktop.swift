import AppCore
import JSONDocuments

/// A compact desktop at `/embed/{id}`, with the sites that may frame and control it.
struct EmbeddedDesktop: StandbyKind {
    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo(
        path: "embedded-desktops", title: "Embedded desktops", singular: "embedded desktop",
        description: "Compact agent desktops that a CRM shows in a frame.", read: .manageUsers, write: .manageUsers)
    static let rules = [
        "name": FieldRule(.text(1...100)),
        "allowedParents": FieldRule(
            .text(1...200),
            note: "Sites such as https://crm.example. They see the agent's offers and can act for the agent.",
            count: 1...10, unique: ""),
        "showsActivity": FieldRule(title: "Show the activity page", standard: true),
    ]

    let name: String
    let allowedParents: [String]
    let showsActivity: Bool

    var origins: [String] { allowedParents.compactMap(Self.origin) }

    func problems() -> [FieldProblem] {
        let form = "must be one site's address without a path or *, as https://crm.example"
        return allowedParents.indices.filter { Self.origin(allowedParents[$0]) == nil }
            .map { FieldProblem("/allowedParents/\($0)", form) }
    }

    /// A wildcard would admit every tenant of a hosted CRM. `frame-ancestors` has no syntax for IPv6 or underscores.
    private static func origin(_ text: String) -> String? {
        text.contains { "*[_".contains($0) } ? nil : AllowedOrigin(text)?.serialized
    }
}

extension Services {
    /// Returns the origins that may frame an embedded desktop, or nil if there is none with this id.
    package func allowedParents(ofEmbeddedDesktop id: String) async throws -> [String]? {
        try await ConfigurationStore<EmbeddedDesktop>(self).document(id, in: database)?.origins
    }
}
