import AppCore

/// The labels of conversations.
package enum Labels: Feature {
    package static let name = "labels"
    package static let storedData: [DataKind] = [.withConversation("conversation_labels")]
    package static let permissions: [Permission] = [.readLabels, .applyLabels, .manageLabels]
    package static let migrations = [
        """
        CREATE TABLE conversation_labels (
            conversation text COLLATE "C" NOT NULL,
            label text NOT NULL,
            time timestamptz NOT NULL,
            PRIMARY KEY (conversation, label)
        );
        CREATE INDEX conversation_labels_by_label ON conversation_labels (label);
        """
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? { LabelData() }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.add(ConfigurationStore<Label>(services))
        registry.routes += LabelRoutes.routes
        LabelReports.register()
    }
}

extension Permission {
    static let readLabels = Permission(
        "labels.read", roles: [.admin, .supervisor, .agent, .integration, .reporting, .compliance], isEmbeddable: true)
    package static let applyLabels = Permission(
        "labels.apply", roles: [.admin, .supervisor, .agent, .integration], isEmbeddable: true)
    static let manageLabels = Permission("labels.manage", roles: [.admin, .supervisor])
}
