import AppCore
import TandemSDK

/// Opens a script in a conversation, for other features.
package struct ScriptLauncher: Sendable {
    private let services: Services
    private let scripts: ConfigurationStore<AgentScript>

    package init(_ services: Services) {
        self.services = services
        scripts = ConfigurationStore(services)
    }

    /// Returns nil if this division has no such script or page.
    package func title(of id: String, page: String?, in division: String?) async throws -> String? {
        guard let script = try await scripts.document(id, usableIn: division) else { return nil }
        let name = script.name.isEmpty ? id : script.name
        guard let page else { return name }
        return script.pages.first { $0.id == page }.map { $0.title.isEmpty ? name : "\(name): \($0.title)" }
    }

    /// Shows the script in place of the queue's, until the conversation moves to another queue.
    package func launch(_ id: String, page: String?, in conversation: Conversation, by agent: String) async throws {
        try conversation.requireHandled(by: agent)
        try await ScriptStates(services: services).update(conversation.id) { state in
            state.script = id
            state.launchedIn = conversation.queue
            state.trail = page.map { [$0] } ?? []
        }
    }
}
