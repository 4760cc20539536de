import AppCore
import JSONDocuments

/// Roles and divisions, without repetitions and cut to the limits.
struct Rights: Equatable, Sendable {
    // The session cookie holds both, and browsers limit it to 4 KB.
    private static let roleLimit = 10
    private static let divisionLimit = 25

    let roles: [String]
    let divisions: [String]
    /// The roles and divisions beyond the limits.
    let omitted: [String]

    init(roles: [String], divisions: [String]) {
        func distinct(_ names: [String]) -> [String] {
            var seen: Set<String> = []
            return names.filter { seen.insert($0).inserted }
        }
        let roles = distinct(roles)
        let divisions = divisions.contains("*") ? ["*"] : distinct(divisions)
        self.roles = Array(roles.prefix(Self.roleLimit))
        self.divisions = Array(divisions.prefix(Self.divisionLimit))
        omitted = Array(roles.dropFirst(Self.roleLimit) + divisions.dropFirst(Self.divisionLimit))
    }

    func reportOmitted(of user: String, _ services: Services) {
        guard !omitted.isEmpty else { return }
        let problem = Problem.conflict(
            "A user has at most \(Self.roleLimit) roles and \(Self.divisionLimit) divisions, "
                + "so \(user) lacks \(omitted.joined(separator: ", ")).")
        services.failures.report("some rights of a user have no effect", problem)
    }

    static func rolesRule(note: String? = nil) -> FieldRule {
        FieldRule(.identifier, note: note, standard: [], count: 0...roleLimit, unique: "", references: "roles")
    }

    static func divisionsRule() -> FieldRule {
        FieldRule(.text(1...64), note: "* stands for all.", standard: [], count: 0...divisionLimit, unique: "")
    }

    static func problems(ofDivisions divisions: [String], at pointer: String = "/divisions") -> [FieldProblem] {
        divisions.indices.filter { divisions[$0] != "*" && !divisions[$0].isIdentifier }
            .map { FieldProblem("\(pointer)/\($0)", "must be * or the id of a division") }
    }
}

/// The roles and divisions that one outside source gives a user.
struct UserGrant: APIModel {
    static let rules = ["source": FieldRule(note: "scim, or sso: and the id of an identity provider.")]
    static let scim = "scim"

    let source: String
    let roles: [String]
    let divisions: [String]

    static func source(provider: String) -> String { "sso:\(provider)" }
}
