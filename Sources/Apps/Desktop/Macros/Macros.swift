import AppCore

/// Sequences of actions that agents run on a conversation.
package enum Macros: Feature {
    package static let name = "macros"
    package static let permissions: [Permission] = [.readMacros, .manageMacros]
    package static let migrations: [String] = []

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.add(ConfigurationStore<Macro>(services))
    }
}

extension Permission {
    static let readMacros = Permission("macros.read", roles: [.admin, .supervisor, .agent], isEmbeddable: true)
    static let manageMacros = Permission("macros.manage", roles: [.admin, .supervisor])
}
