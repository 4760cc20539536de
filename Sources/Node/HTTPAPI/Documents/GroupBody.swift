internal import JSONDocuments
import Routing

/// A group of agents in JSON.
enum GroupBody {
    static func view(_ document: GroupDocument, id: String) -> JSONValue {
        ["id": .text(id), "name": .text(document.name), "members": .list(document.agents.map { .text($0.key) })]
    }

    static func document(_ body: JSONValue) -> GroupDocument {
        GroupDocument(
            name: body["name"]?.text ?? "", agents: (body["members"]?.list ?? []).compactMap(\.text).map { AgentID($0) }
        )
    }
}
