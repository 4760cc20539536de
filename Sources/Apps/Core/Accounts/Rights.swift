import AppCore
import JSONDocuments

/// Roles and divisions, without repetitions.
struct Rights: Equatable, Sendable {
    /// The most roles and divisions that one document lists. Earlier releases also cut a user's total to these.
    static let listedLimit = (roles: 10, divisions: 25)
    /// Every token for the cluster names a user's divisions, and so does each customer that the user creates.
    private static let divisionLimit = 100

    let roles: [String]
    /// The divisions in effect.
    let divisions: [String]
    /// Also those beyond the limit.
    let grantedDivisions: [String]

    init(roles: [String], divisions: [String]) {
        func distinct(_ names: [String]) -> [String] {
            var seen: Set<String> = []
            return names.filter { seen.insert($0).inserted }
        }
        self.roles = distinct(roles)
        grantedDivisions = divisions.contains("*") ? ["*"] : distinct(divisions)
        self.divisions = Array(grantedDivisions.prefix(Self.divisionLimit))
    }

    /// Tells the user and administrators which divisions have no effect. Nil if all have.
    var warning: String? {
        let omitted = grantedDivisions.dropFirst(Self.divisionLimit)
        guard !omitted.isEmpty else { return nil }
        let named = omitted.prefix(5)
        let rest = omitted.count > named.count ? " and \(omitted.count - named.count) more" : ""
        return """
            This account is granted \(grantedDivisions.count) divisions, but the limit is \(Self.divisionLimit), so it \
            has no access to \(named.joined(separator: ", "))\(rest). An administrator can grant fewer divisions, or all.
            """
    }

    static let warningRule = FieldRule(note: "Present if some granted divisions are beyond the limit.")

    static func rolesRule(note: String? = nil) -> FieldRule {
        FieldRule(.identifier, note: note, standard: [], count: 0...listedLimit.roles, unique: "", references: "roles")
    }

    static func divisionsRule() -> FieldRule {
        FieldRule(.text(1...64), note: "* stands for all.", standard: [], count: 0...listedLimit.divisions, unique: "")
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
