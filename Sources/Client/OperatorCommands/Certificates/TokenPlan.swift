import Cryptography
import JSONDocuments
import Primitives

/// The tokens that a contact centre gets, each with a name and its claims.
package struct TokenPlan: Sendable, Equatable {
    /// One token to issue.
    package struct Entry: Sendable, Equatable {
        package let name: String
        package let subject: String
        package let roles: [String]
        package let divisions: [String]
    }

    /// The division name that stands for every division.
    static let allDivisions = "*"

    package let entries: [Entry]

    /// A token for each role over all divisions, one for a supervisor of each division, one for each agent.
    package init(_ centre: CentreFile) {
        self.init(centre.entries, roleDivisions: nil)
    }

    /// The same for `tandemctl dev`, where the roles' tokens also cover divisions that are created later.
    package init(development centre: CentreFile?) {
        self.init(centre?.entries ?? [], roleDivisions: [Self.allDivisions])
    }

    private init(_ centre: [CentreFile.Entry], roleDivisions: [String]?) {
        let divisions = Set(centre.compactMap { $0.division }).sorted()
        var entries = ["admin", "supervisor", "integration", "reporting", "compliance", "rulesAuthor", "channel"].map {
            Entry(name: $0, subject: $0, roles: [$0], divisions: roleDivisions ?? divisions)
        }
        for division in divisions {
            let name = "supervisor:\(division)"
            entries.append(Entry(name: name, subject: name, roles: ["supervisor"], divisions: [division]))
        }
        for agent in centre where agent.kind == "agents" {
            let own = agent.division.map { [$0] } ?? []
            entries.append(Entry(name: "agent:\(agent.id)", subject: agent.id, roles: ["agent"], divisions: own))
        }
        self.entries = entries
    }

    /// Signs the tokens and replaces `file` with a JSON object from names to tokens.
    func write(to file: String, key: TokenKey, expires: Instant) throws {
        var tokens: [String: JSONValue] = [:]
        for entry in entries {
            let claims = TokenClaims(
                subject: entry.subject, roles: entry.roles, divisions: entry.divisions, expires: expires)
            tokens[entry.name] = .text(try key.sign(claims))
        }
        try PrivateFile.replace(file, with: try JSONValue.object(tokens).json(pretty: true))
    }
}
