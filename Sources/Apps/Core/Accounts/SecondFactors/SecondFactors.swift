import AppCore
import Authenticators
import Cryptography
import Database
import Foundation
import JSONDocuments

/// The tables of second factors and recovery codes. Every change is audited.
struct SecondFactors: Sendable {
    /// A new factor.
    struct Credential {
        let id: String
        let type: SecondFactor.Kind
        let name: String
        /// An authenticator's sealed secret, or a passkey as JSON.
        let content: String
        /// The last step that an authenticator has used, or a passkey's count of signatures.
        let counter: Int
    }

    static let schema = """
        CREATE TABLE second_factors (
            id text PRIMARY KEY,
            user_id text COLLATE "C" NOT NULL REFERENCES users ON DELETE CASCADE,
            type text NOT NULL,
            name text NOT NULL,
            content text NOT NULL,
            counter bigint NOT NULL,
            created_at timestamptz NOT NULL,
            used_at timestamptz
        );
        CREATE INDEX second_factors_by_user ON second_factors (user_id);
        CREATE TABLE recovery_codes (
            user_id text COLLATE "C" NOT NULL REFERENCES users ON DELETE CASCADE,
            digest text NOT NULL,
            PRIMARY KEY (user_id, digest)
        );
        CREATE TABLE wrong_codes (
            user_id text COLLATE "C" PRIMARY KEY REFERENCES users ON DELETE CASCADE,
            count integer NOT NULL,
            last_at timestamptz NOT NULL
        );
        ALTER TABLE sessions ADD second_factor text, ADD confirmed_at timestamptz, ADD user_agent text, ADD address text;
        """
    private static let passkeyLimit = 10
    private static let recoveryCodeCount = 10

    let services: Services

    init(_ services: Services) { self.services = services }

    /// Throws a 404 ``Problem`` for an unknown user.
    func status(of id: String, in database: (any SQLExecutor)? = nil) async throws -> SecondFactorStatus {
        let database = database ?? services.database
        let rows = try await database.query(
            """
            SELECT to_json(users) AS json, password_hash, \(sql: SignInPolicy.requiringRoles) AS requiring_roles,
                (SELECT count(*) FROM recovery_codes WHERE user_id = users.id) AS codes,
                EXISTS (SELECT FROM second_factors WHERE user_id = users.id) AS has_factor
            FROM user_details users WHERE id = \(id)
            """)
        guard let row = rows.first else { throw Problem.notFound("user '\(id)'") }
        let user = try StoredUser(row).user
        let factors = try row.get("has_factor") ? try await factors(of: id, in: database) : []
        return SecondFactorStatus(
            factors: factors, isRequired: user.hasRole(among: try row.decode("requiring_roles")),
            recoveryCodes: try row.get("codes"), hasPassword: user.hasPassword)
    }

    func passkeys(of user: String) async throws -> [Passkey] {
        try await services.database.query(
            "SELECT content FROM second_factors WHERE user_id = \(user) AND type = 'passkey' ORDER BY created_at"
        ).map { try $0.json("content") }
    }

    /// Adds a factor. An authenticator replaces the user's earlier one.
    /// - Parameter session: the caller's, which the first factor does not end. Nil while signing in.
    /// - Returns: the recovery codes, which come with the first factor.
    func add(_ new: Credential, for user: Principal, session: String?) async throws -> [String] {
        try await PreviousRelease.refuse(["/enrolment"], services)
        return try await changing(user.id, by: user) { old, transaction in
            // A password alone may add only the first factor.
            guard session != nil || old.factors.isEmpty else { throw PendingSignIn.expired }
            guard new.type != .passkey || old.factors.count(where: { $0.type == .passkey }) < Self.passkeyLimit else {
                throw Problem.conflict("You can have at most \(Self.passkeyLimit) passkeys. Remove one first.")
            }
            if new.type == .authenticator {
                try await transaction.query(
                    "DELETE FROM second_factors WHERE user_id = \(user.id) AND type = 'authenticator'")
            }
            let added = try await transaction.query(
                """
                INSERT INTO second_factors VALUES (\(new.id), \(user.id), \(new.type.rawValue), \(new.name),
                    \(new.content), \(new.counter), \(services.now)) ON CONFLICT DO NOTHING RETURNING id
                """)
            guard !added.isEmpty else { throw Problem.conflict("This passkey has been added already.") }
            guard old.factors.isEmpty else { return [] }
            try await Sessions.delete(
                where: "user_id = \(user.id) AND id IS DISTINCT FROM \(session)", services, in: transaction)
            try await transaction.query(
                "UPDATE sessions SET second_factor = coalesce(second_factor, 'own') WHERE id = \(session)")
            return try await writeRecoveryCodes(of: user.id, in: transaction)
        }
    }

    func remove(_ id: String, of user: Principal) async throws {
        try await changing(user.id, by: user) { old, transaction in
            guard old.factors.contains(where: { $0.id == id }) else { throw Problem.notFound("second factor '\(id)'") }
            guard old.factors.count == 1 else {
                try await transaction.query("DELETE FROM second_factors WHERE id = \(id)")
                return
            }
            guard !old.isRequired else {
                throw Problem.conflict(
                    "Your role needs two-factor sign-in. Add another factor before removing this one.")
            }
            try await deleteAll(of: user.id, in: transaction)
        }
    }

    func renewRecoveryCodes(of user: Principal) async throws -> [String] {
        try await changing(user.id, by: user, note: "recoveryCodesRenewed") { old, transaction in
            guard !old.factors.isEmpty else { throw Problem.conflict("Add an authenticator app or a passkey first.") }
            return try await writeRecoveryCodes(of: user.id, in: transaction)
        }
    }

    /// Removes all factors of a user, and ends the user's sessions.
    func reset(_ user: String, by author: Principal) async throws {
        defer { announce(user) }
        try await services.database.transaction { try await reset(user, by: author, in: $0) }
    }

    /// Does the same in the caller's transaction, after which the caller announces the user's change.
    func reset(_ user: String, by author: Principal, in transaction: Transaction) async throws {
        try await audited(user, by: author, note: "reset", in: transaction) { _, transaction in
            try await deleteAll(of: user, in: transaction)
            try await Sessions.delete(where: "user_id = \(user)", services, in: transaction)
        }
    }

    /// Uses up a recovery code, and returns whether it was one.
    func redeem(recoveryCode code: String, of user: String, in transaction: Transaction) async throws -> Bool {
        let digest = Self.digest(code, of: user)
        let unused = try await transaction.query(
            "SELECT FROM recovery_codes WHERE user_id = \(user) AND digest = \(digest)")
        guard !unused.isEmpty else { return false }
        let author = Principal(id: user, name: user, clusterRoles: [], divisions: [], permissions: [])
        return try await audited(user, by: author, note: "recoveryCodeUsed", in: transaction) { _, transaction in
            try await !transaction.query(
                "DELETE FROM recovery_codes WHERE user_id = \(user) AND digest = \(digest) RETURNING digest"
            ).isEmpty
        }
    }

    /// Excludes other changes and uses of the user's factors until the transaction ends.
    static func lock(_ user: String, in transaction: Transaction) async throws {
        try await transaction.lock("second-factors/\(user)")
    }

    private func factors(of user: String, in database: any SQLExecutor) async throws -> [SecondFactor] {
        try await database.query(
            "SELECT id, type, name, created_at, used_at FROM second_factors WHERE user_id = \(user) ORDER BY created_at"
        ).decode()
    }

    private func changing<Value>(
        _ user: String, by author: Principal, note: String? = nil,
        _ body: (SecondFactorStatus, Transaction) async throws -> Value
    ) async throws -> Value {
        let value = try await services.database.transaction {
            try await audited(user, by: author, note: note, in: $0, body)
        }
        announce(user)
        return value
    }

    /// - Parameter note: names a flag that is added to the audit entry.
    private func audited<Value>(
        _ user: String, by author: Principal, note: String?, in transaction: Transaction,
        _ body: (SecondFactorStatus, Transaction) async throws -> Value
    ) async throws -> Value {
        func summary(_ status: SecondFactorStatus) -> JSONValue {
            let names: [JSONValue] = status.factors.map {
                .text("\($0.name) (\($0.type.rawValue), \($0.id.prefix(6)))")
            }
            return .fields(["factors": .list(names), "recoveryCodes": .integer(Int64(status.recoveryCodes))])
        }
        try await Self.lock(user, in: transaction)
        let old = try await status(of: user, in: transaction)
        let value = try await body(old, transaction)
        try await Revocable.secondFactors.note([user], services.hub, in: transaction)
        let new = summary(try await status(of: user, in: transaction))
        try await AuditLog.record(
            kind: "second-factors", id: user, before: summary(old),
            after: note.map { new.setting($0, to: true) } ?? new,
            by: author, at: services.now, in: transaction)
        return value
    }

    private func announce(_ user: String) { services.hub.publish(Signal("changed", on: Sessions.topic, ["id": user])) }

    private func deleteAll(of user: String, in transaction: Transaction) async throws {
        for table in ["second_factors", "recovery_codes", "wrong_codes"] {
            try await transaction.query("DELETE FROM \(identifier: table) WHERE user_id = \(user)")
        }
    }

    private func writeRecoveryCodes(of user: String, in transaction: Transaction) async throws -> [String] {
        let codes: [String] = (0..<Self.recoveryCodeCount).map { _ in Base32.encode(Secrets.random(10)).lowercased() }
        let digests: [String] = codes.map { Self.digest($0, of: user) }
        try await transaction.query("DELETE FROM recovery_codes WHERE user_id = \(user)")
        try await transaction.query("INSERT INTO recovery_codes SELECT \(user), unnest(\(digests)::text[])")
        return codes.map { code in [0, 4, 8, 12].map { code.dropFirst($0).prefix(4) }.joined(separator: "-") }
    }

    /// A code has 80 random bits, so a fast hash suffices.
    private static func digest(_ code: String, of user: String) -> String {
        Secrets.hex(Digest.of("\(user) \(code.lowercased())"))
    }
}
