import Accounts
import AppCore
import FlowEngine
import JSONDocuments
import TandemSDK

/// Replaces the names of skills and agents in a routing request by their ids, and leaves out those that name nothing.
///
/// If a list cannot be read in time, names that could be ids pass, and ``removing(refusedBy:from:)`` is the safeguard.
package struct RoutingNames: Sendable {
    package struct Resolution: Sendable {
        package fileprivate(set) var body: JSONValue
        fileprivate var unknown: [(field: String, name: String)] = []

        /// Names the fields but not their values, so it can be stored in reports. Nil if all names were known.
        package var warning: String? {
            guard !unknown.isEmpty else { return nil }
            let fields = Set(unknown.map(\.field)).sorted().joined(separator: ", ")
            return "\(unknown.count) unknown \(unknown.count == 1 ? "name was" : "names were") left out of: \(fields)."
        }

        package var unknownNames: String { unknown.map(\.name).joined(separator: ", ") }

        /// Resolves a single name.
        fileprivate mutating func id(of value: JSONValue?, in field: String, _ find: (String) -> String?) -> JSONValue?
        {
            guard let name = value?.text else { return nil }
            if let id = find(name) { return .text(id) }
            unknown.append((field, name))
            return nil
        }

        fileprivate mutating func replace(_ field: String, _ find: (String) -> String?) {
            let id = id(of: body[field], in: field, find)
            body = body.setting(field, to: id)
        }

        /// Resolves a list, and keeps the first item with each id.
        /// - Parameter key: the member that has the name, if the items are objects.
        fileprivate mutating func replaceItems(of field: String, key: String?, _ find: (String) -> String?) {
            guard let items = body[field]?.list else { return }
            var seen = Set<String?>()
            let known: [JSONValue] = items.compactMap { item in
                guard let id = id(of: key.map { item[$0] } ?? item, in: field, find), seen.insert(id.text).inserted
                else { return nil }
                return key.map { item.setting($0, to: id) } ?? id
            }
            body = body.setting(field, to: .list(known))
        }
    }

    private struct Agent {
        var division: String?
        var queues: Set<String>
    }

    /// The fields that need version floor 3 in a transfer.
    private static let newerFields = ["preferredAgents", "excludedAgents", "routing", "label", "contactClass"]
    /// The fields without which the work still reaches its queue.
    private static let optionalFields = newerFields + ["language", "skills", "owner", "routingAgeOffset"]
    private static let timeLimit = Duration.seconds(2)
    /// Pages of 500.
    private static let skillPageLimit = 20

    private let services: Services
    private let skillLists = DerivedFromConfiguration<Bool, [DocumentSummary]>()

    init(_ services: Services) { self.services = services }

    /// Returns the body without the optional fields that the cluster has refused, and their names; nil if the refusal
    /// has another cause.
    package static func removing(
        refusedBy problem: APIProblem, from body: JSONValue
    ) -> (body: JSONValue, fields: [String])? {
        var paths: [[String]] = (problem.errors ?? []).map { $0.pointer.split(separator: "/").map(String.init) }
        if problem.type.hasSuffix("version-floor-too-low") { paths = newerFields.map { [$0] } }
        guard problem.status == 422, paths.allSatisfy({ optionalFields.contains($0.first ?? "") }) else { return nil }
        var rest = body
        var fields = Set<String>()
        for path in paths where body[path[0]] != nil {
            let isTarget = path.count > 1 && path[0] == "routing"
            rest = rest.setting(path[0], to: isTarget ? rest[path[0]]?.setting(path[1], to: nil) : nil)
            fields.insert(isTarget ? path[1] : path[0])
        }
        return rest == body ? nil : (rest, fields.sorted())
    }

    /// - Parameter division: the flow's. An agent who is waited for without being a member must belong to it.
    package func resolve(_ body: JSONValue, division: String?) async -> Resolution {
        var resolution = Resolution(body: body)
        if !body.items(at: "skills").isEmpty || body["language"] != nil {
            let skills = try? await withTimeLimit(Self.timeLimit) { try await plannedSkills() }
            resolution.replaceItems(of: "skills", key: "skill") { Self.id(ofSkill: $0, among: skills) }
            resolution.replace("language") { Self.id(ofSkill: $0, among: skills?.filter { $0.kind == "language" }) }
        }
        let targets = body.entries(at: "routing")
        let preferred = body.items(at: "preferredAgents").compactMap { $0["agent"] }
        let values: [JSONValue] = preferred + body.items(at: "excludedAgents") + targets.map(\.value)
        let names = (values + [body["owner"] ?? .null]).compactMap(\.text)
        guard !names.isEmpty else { return resolution }
        let users = (try? await StaffMember.ids(named: names, in: services.database)) ?? [:]
        let agents = await agents(Set(names.filter(\.isIdentifier) + users.values))
        func find(_ name: String) -> String? {
            guard let agents else { return users[name] ?? (name.isIdentifier ? name : nil) }
            return [name, users[name]].compactMap(\.self).first { agents[$0] != nil }
        }
        func findOwn(_ name: String) -> String? {
            guard let division else { return find(name) }
            guard let id = find(name), let agent = agents?[id] else { return nil }
            let isMember = agent.queues.contains(body.string(at: "queue") ?? "")
            return isMember || ["", division].contains(agent.division) ? id : nil
        }
        resolution.replaceItems(of: "preferredAgents", key: "agent", find)
        resolution.replaceItems(of: "excludedAgents", key: nil, find)
        resolution.replace("owner", findOwn)
        let known: [JSONValue.Member] = targets.compactMap { target in
            let isDirect = target.name == "direct"
            let field = isDirect ? "directAgent" : target.name
            return resolution.id(of: target.value, in: field, isDirect ? findOwn : find).map { .init(target.name, $0) }
        }
        resolution.body = resolution.body.setting("routing", to: known.isEmpty ? nil : .object(known))
        return resolution
    }

    /// Returns the success that a simulation or test assumes, with the ids that a real run would find.
    func rehearse(_ request: FlowRequest, division: String?) async -> FlowResult? {
        guard let body = request.routedBody else { return request.assumedResult }
        let resolution = await resolve(body, division: division)
        var result = request.assumedResult
        if case .transfer = request { result = FlowResult(value: resolution.body) }
        result?.warning = resolution.warning.map { "\($0) Not found: \(resolution.unknownNames)" }
        return result
    }

    /// An id wins over a name, and a name that several skills share means none of them.
    private static func id(ofSkill name: String, among skills: [DocumentSummary]?) -> String? {
        guard let skills else { return name.isIdentifier ? name : nil }
        if skills.contains(where: { $0.id == name }) { return name }
        let key = name.lowercased()
        let matches = skills.filter { $0.name.lowercased() == key || $0.id.lowercased() == key }
        return matches.count == 1 ? matches[0].id : nil
    }

    /// Returns the skills as the current batch, if there is one, will leave them.
    private func plannedSkills() async throws -> [DocumentSummary] {
        let planned = services.activity.cluster.plannedDocuments(of: "skills")
        let written = try planned.compactMap { id, document in
            try document.map {
                try TandemJSON.decode(DocumentSummary.self, from: $0.setting("id", to: .text(id)).encoded)
            }
        }
        return try await allSkills().filter { planned[$0.id] == nil } + written
    }

    private func allSkills() async throws -> [DocumentSummary] {
        try await skillLists.value(for: true, services) { [cluster = services.activity.cluster] in
            var skills: [DocumentSummary] = []
            var cursor: String?
            for _ in 0..<Self.skillPageLimit {
                let page: Page<DocumentSummary> = try await cluster.configurations(.skills, after: cursor)
                skills += page.items
                cursor = page.nextCursor
                if cursor == nil { break }
            }
            return skills
        }
    }

    /// Returns those that exist, as the current batch will leave them.
    private func agents(_ ids: Set<String>) async -> [String: Agent]? {
        let cluster = services.activity.cluster
        let found = try? await withTimeLimit(Self.timeLimit) { try await cluster.agentActivity(ids: ids.sorted()) }
        guard let found else { return nil }
        var agents: [String: Agent] = [:]
        for agent in found { agents[agent.id] = Agent(division: agent.division, queues: Set(agent.queues)) }
        for (id, document) in cluster.plannedDocuments(of: "agents") where ids.contains(id) {
            let queues = agents[id]?.queues ?? []
            agents[id] = document.map { Agent(division: $0.string(at: "division") ?? "", queues: queues) }
        }
        for (queue, document) in cluster.plannedDocuments(of: "members") {
            for id in agents.keys { agents[id]?.queues.remove(queue) }
            for member in document?.items(at: "items") ?? [] {
                agents[member.text ?? member.string(at: "agent") ?? ""]?.queues.insert(queue)
            }
        }
        return agents
    }
}
