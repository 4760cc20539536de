import JSONDocuments

/// The subject of a flow, which decides its built-in variables and its types of step.
package enum FlowKind: String, Sendable, CaseIterable {
    case conversation, workItem
    /// Runs while the customer waits in a queue.
    case waiting
    /// Runs when the agent has ended the conversation, and the customer is still there.
    case afterAgent
    /// Runs when a visit to a site qualifies for an action map.
    case visit

    /// The kinds that talk with a customer.
    static let withCustomer: [FlowKind] = [.conversation, .waiting, .afterAgent]

    static let schema = Schema.choice(allCases.map(\.rawValue))
    static let agentFields = ["id", "name"]
    static let visitFields = [
        "id", "site", "actionMap", "number", "page", "pageTitle", "pageViews", "segments", "outcomes", "score",
        "attributes", "event", "eventAttributes",
    ]
    static let visitorFields = ["id", "name", "email", "phone"]
    private static let customerFields = [
        "id", "name", "email", "phone", "externalId", "segment", "attributes", "verified", "basis", "timeZone",
    ]
    private static let conversationFields = ["id", "mediaType", "attributes", "queue", "language"]
    private static let itemFields = """
        id name description externalTag worktype status statusCategory routingState paused priority queue workbin \
        assignee createdAt dueDate expirationDate slaDeadline breachedAt escalations businessValue category segment \
        source customerId version attributes
        """.split(separator: " ").map(String.init)

    /// A draft with an unknown kind is checked as a flow for conversations. The check reports its kind as a mistake.
    package init(of document: JSONValue) { self = Self(declaredIn: document) ?? .conversation }

    /// A document without a kind is for conversations. Returns nil if this release does not know the kind.
    package init?(declaredIn document: JSONValue) {
        self.init(rawValue: document["kind"]?.text ?? Self.conversation.rawValue)
    }

    /// The fields of the built-in variables, besides `now`.
    package var variables: KeyValuePairs<String, [String]> {
        switch self {
        case .conversation: ["customer": Self.customerFields, "conversation": Self.conversationFields]
        case .waiting:
            ["customer": Self.customerFields, "conversation": Self.conversationFields, "wait": WaitFacts.fields]
        case .afterAgent:
            ["customer": Self.customerFields, "conversation": Self.conversationFields, "agent": Self.agentFields]
        case .visit:
            [
                "visit": Self.visitFields, "visitor": Self.visitorFields,
                "customer": ["id", "segment", "attributes", "timeZone"],
            ]
        case .workItem:
            [
                "item": Self.itemFields,
                "event": [
                    "type", "key", "time", "by", "previousStatus", "changedFields", "changedAttributes",
                    "replacedAttributes",
                ],
            ]
        }
    }

    /// Completes "a flow for".
    package var label: String {
        switch self {
        case .conversation: "conversations"
        case .workItem: "tasks"
        case .visit: "site visits"
        case .waiting: "waiting customers"
        case .afterAgent: "customers after the agent"
        }
    }

    /// Returns the built-in variables with exactly their fields. Those that `given` lacks are null or empty.
    package func context(from given: JSONValue) -> JSONValue {
        // A simulation has no channel, and a transfer needs the id of a queue.
        let queue: JSONValue = Self.withCustomer.contains(self) ? "channel-queue" : .null
        let blanks: JSONValue = [
            "attributes": [:], "changedFields": [], "changedAttributes": [], "queue": queue, "segments": [],
            "outcomes": [], "eventAttributes": [:], "replacedAttributes": [],
        ]
        return variables.reduce(JSONValue.object([])) { context, variable in
            let values = given[variable.key]
            let members: [JSONValue.Member] = variable.value.map { .init($0, values?[$0] ?? blanks[$0] ?? .null) }
            // Only the engine reads this part of a customer.
            return context.setting(variable.key, to: JSONValue.object(members).setting("given", to: values?["given"]))
        }
    }

    /// Returns why the built-in variables do not have this path.
    package func problem(ofPath path: [String]) -> String? {
        guard let name = path.first, name != "now" else { return nil }
        guard let fields = variables.first(where: { $0.key == name })?.value else {
            return "there is no variable \"\(name)\"; use \(variables.map(\.key).joined(separator: ", ")) or now"
        }
        guard path.count > 1, !fields.contains(path[1]) else { return nil }
        return "\(name) has no field \"\(path[1])\"\(Spelling.hint(for: path[1], among: fields))"
    }
}
