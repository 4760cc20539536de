import Primitives
import Routing
import Cryptography

/// The caller: the verified claims of a token.
struct Principal: Sendable {
    let subject: String
    private(set) var roles: Set<Role>
    let expires: Instant
    /// Nil for all divisions.
    let divisions: Set<String>?
    let agentRights: AgentRights

    /// A division of this name in a token stands for all.
    static let allDivisions = "*"

    init(_ claims: TokenClaims) {
        subject = claims.subject
        roles = Set(claims.roles.compactMap(Role.init))
        agentRights = AgentRights(among: claims.roles)
        expires = claims.expires
        let isUnlimited = roles.contains(.admin) || claims.divisions.contains(Self.allDivisions)
        divisions = isUnlimited ? nil : Set(claims.divisions)
    }

    /// The agent that this token belongs to, if any.
    var agent: AgentID? { roles.contains(.agent) ? AgentID(subject) : nil }

    /// Returns the principal with only the roles that a route allows, so that other roles add no rights there.
    func limited(to allowed: [Role]) -> Principal {
        var copy = self
        copy.roles = roles.intersection(allowed)
        return copy
    }

    /// Whether the applications act here for a channel or for themselves, and not for a user.
    var isApplications: Bool { subject.hasPrefix("apps:") }

    /// Whether agent is the principal's only role.
    var isOnlyAgent: Bool { roles == [.agent] }

    /// Anything without a division is visible to all.
    func sees(division: String) -> Bool { division.isEmpty || divisions?.contains(division) ?? true }

    /// Whether the principal may change what belongs to a division. Something without one takes all divisions.
    func manages(division: String) -> Bool { divisions.map { !division.isEmpty && $0.contains(division) } ?? true }

    /// Throws a 403 problem unless the principal has one of the roles.
    func require(oneOf allowed: [Role]) throws(Problem) {
        guard allowed.contains(where: roles.contains) else {
            throw .forbidden("This needs one of the roles \(allowed.map(\.rawValue).joined(separator: ", "))")
        }
    }

    /// Throws a 403 problem unless the principal manages the division of `thing`.
    func requireManaging(_ thing: String, in division: String) throws(Problem) {
        guard manages(division: division) else { throw .forbidden("\(thing) is not in one of your divisions") }
    }

    /// Checks that a token with only the agent role acts only for its own agent.
    func limit(to agent: AgentID) throws(Problem) {
        guard isOnlyAgent, self.agent != agent else { return }
        throw .forbidden("An agent's token is for that agent only")
    }
}
