import AppCore
import Database
import Foundation
import JSONDocuments

struct User: APIModel {
    let id: String
    let username: String
    let name: String
    let roles: [String]
    let divisions: [String]
    let disabled: Bool
    let hasPassword: Bool
}

struct UserInput: APIModel {
    static let rules = [
        "username": FieldRule(.text(1...100), note: "Unique, in any case. It may be an email address."),
        "name": FieldRule(.text(1...100)),
        "roles": FieldRule(.identifier, note: "Built-in or custom roles.", count: 1...10, unique: ""),
        // The cookie holds them, and browsers limit it to 4 KB.
        "divisions": FieldRule(.text(1...64), note: "* stands for all.", standard: [], count: 0...25, unique: ""),
        "disabled": FieldRule(standard: false),
        "password": FieldRule(Passwords.schema, note: "Without it the password stays as it is."),
    ]

    let username: String
    let name: String
    let roles: [String]
    let divisions: [String]
    let disabled: Bool
    let password: String?

    func problems() -> [FieldProblem] {
        let blank = [("/username", username), ("/name", name)].filter { $0.1.cleaned.isEmpty }
        let invalid = divisions.indices.filter { divisions[$0] != "*" && !divisions[$0].isIdentifier }
        return blank.map { FieldProblem($0.0, "must not be blank") }
            + invalid.map { FieldProblem("/divisions/\($0)", "must be * or the id of a division") }
    }
}

/// A row of the table `users`.
struct StoredUser {
    let user: User
    let version: Int
    let passwordHash: String?

    private struct Columns: Decodable {
        let id: String
        let version: Int
        let username: String
        let name: String
        let roles: [String]
        let divisions: [String]
        let disabled: Bool
    }

    /// Reads a row that selects `to_json(users) AS json, password_hash`.
    init(_ row: Row) throws {
        let columns: Columns = try row.json("json")
        version = columns.version
        passwordHash = try row.optional("password_hash")
        user = User(
            id: columns.id, username: columns.username, name: columns.name, roles: columns.roles,
            divisions: columns.divisions, disabled: columns.disabled, hasPassword: passwordHash != nil)
    }

    var tag: String { "\"\(version)\"" }
}

extension String {
    /// Without the white space that copying adds, and with accents in one encoding.
    var cleaned: String { trimmingCharacters(in: .whitespacesAndNewlines).precomposedStringWithCanonicalMapping }
}
