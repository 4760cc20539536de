import AppCore
import Database
import Foundation
import JSONDocuments
import SCIM

/// Each change commits together with its effects on users, sessions and the audit.
extension SCIMStore {
    func create(_ type: ResourceType, _ document: JSONValue, by author: Principal) async throws -> JSONValue {
        try await changing(type) { transaction in
            let id = type == .user ? try await userID(for: document, in: transaction) : Signer.randomID()
            try await write(type, id, from: nil, to: document, by: author, in: transaction)
            return try await read(type, id, in: transaction)
        }
    }

    /// - Parameter change: returns the new writable attributes for the current resource.
    func update(
        _ type: ResourceType, _ id: String, by author: Principal, _ change: (JSONValue) throws -> JSONValue
    ) async throws -> JSONValue {
        try await changing(type) { transaction in
            let old = try await read(type, id, in: transaction)
            let new = try change(old)
            guard try new != type.normalized(old) else { return old }
            try await write(type, id, from: old, to: new, by: author, in: transaction)
            return try await read(type, id, in: transaction)
        }
    }

    func delete(_ type: ResourceType, _ id: String, by author: Principal) async throws {
        try await changing(type) { transaction in
            try await write(type, id, from: read(type, id, in: transaction), to: nil, by: author, in: transaction)
        }
    }

    /// Derives users' rights from their groups.
    /// - Parameter ids: nil for all provisioned users.
    func updateGrants(of ids: [String]?, by author: Principal, in transaction: Transaction) async throws {
        let all = try await mappings.documents(in: transaction).map(\.document)
        let byKey: [String: [Int]] = Dictionary(grouping: all.indices) { index in
            all[index].externalId.map { "id \($0)" } ?? "name \(all[index].name.cleaned.lowercased())"
        }
        let rows = try await transaction.query(
            """
            SELECT user_id, to_json(granted) AS held, to_json(ARRAY(
                SELECT ARRAY[group_name, coalesce(external_id, '')]
                FROM scim_members JOIN scim_resources ON id = group_id
                WHERE member_id = granted.user_id)) AS groups
            FROM user_grants granted WHERE source = \(UserGrant.scim) AND (\(ids == nil) OR user_id = ANY(\(ids)))
            """)
        for row in rows {
            let id: String = try row.get("user_id")
            let held: UserGrant = try row.json("held")
            let groups: [[String]] = try row.json("groups")
            let keys: [String] = groups.flatMap { ["name \($0[0].lowercased())", "id \($0[1])"] }
            let matching: [GroupMapping] = keys.flatMap { byKey[$0] ?? [] }.sorted().map { all[$0] }
            let rights = Rights(roles: matching.flatMap(\.roles), divisions: matching.flatMap(\.divisions))
            guard rights != Rights(roles: held.roles, divisions: held.divisions) else { continue }
            try await users.editing(id, by: author, in: transaction) { _ in
                try await users.grant(rights, to: id, from: UserGrant.scim, in: transaction)
            }
        }
    }

    static let completionName = "accounts.completeGrants"

    /// Derives the grants again that an earlier release may have cut short.
    var completion: JobKind {
        JobKind(Self.completionName, .atLeastOnce(attempts: 20)) { _ in
            try await completeGrants()
            return .done
        }
    }

    private func completeGrants() async throws {
        let rows = try await users.services.database.query(
            """
            SELECT user_id FROM user_grants WHERE source = \(UserGrant.scim) AND (
                cardinality(roles) = \(Rights.listedLimit.roles)
                OR cardinality(divisions) = \(Rights.listedLimit.divisions))
            """)
        let ids: [String] = try rows.map { try $0.get("user_id") }
        // Short transactions, because each holds up all changes of users.
        for start in stride(from: 0, to: ids.count, by: 100) {
            let batch = Array(ids[start...].prefix(100))
            try await users.exclusively { try await updateGrants(of: batch, by: .accounts, in: $0) }
        }
    }

    private func changing<Value>(
        _ type: ResourceType, _ body: (Transaction) async throws -> Value
    ) async throws -> Value {
        do {
            return try await users.exclusively(body)
        } catch let error as DatabaseError where error.isUniqueViolation {
            throw SCIMError(.uniqueness, "Another \(type.rawValue) has this \(type.nameAttribute).")
        }
    }

    /// Adopts an existing user of the same name, so that provisioning can start in a running centre.
    private func userID(for document: JSONValue, in transaction: Transaction) async throws -> String {
        let username = document["userName"]?.text ?? ""
        guard let user = try await users.find(username: username, in: transaction)?.user else {
            return Users.newID(for: username)
        }
        guard try await transaction.query("SELECT FROM scim_resources WHERE id = \(user.id)").isEmpty else {
            throw SCIMError(.uniqueness, "Another User has this userName.")
        }
        return user.id
    }

    private func write(
        _ type: ResourceType, _ id: String, from old: JSONValue?, to new: JSONValue?, by author: Principal,
        in transaction: Transaction
    ) async throws {
        guard type == .user else { return try await writeGroup(id, from: old, to: new, by: author, in: transaction) }
        try await users.editing(id, by: author, in: transaction) { user in
            guard var new else { return try await users.write(id, nil, nil, in: transaction) }
            // The first sign-on links by name, so a rename would give this account to another person.
            if let user, user.issuers.isEmpty,
                user.username.lowercased() != new["userName"]?.text?.cleaned.lowercased(),
                try await users.roles.include(.admin, among: user.roles, in: transaction)
            {
                throw SCIMError(.mutability, "SCIM cannot rename a local administrator before the first sign-on.")
            }
            let isActive = new["active"]?.flag ?? (user?.disabled != true)
            try await users.writeProfile(
                id, replacing: user, username: new["userName"]?.text ?? "", name: Self.name(of: new),
                disabled: !isActive, in: transaction)
            // A directory cannot choose queues, and may only have suspended the person.
            if isActive, user?.disabled == true {
                try await UserAgents(users: users).scheduleRejoining(of: id, in: transaction)
            }
            if old == nil {
                new = new.setting("active", to: .flag(isActive))
                try await users.grant(Rights(roles: [], divisions: []), to: id, from: UserGrant.scim, in: transaction)
            }
            try await save(.user, id, new, in: transaction)
        }
    }

    private func writeGroup(
        _ id: String, from old: JSONValue?, to new: JSONValue?, by author: Principal, in transaction: Transaction
    ) async throws {
        let before = Self.members(of: old)
        let after = Self.members(of: new)
        let added = after.subtracting(before).sorted()
        let removed = before.subtracting(after).sorted()
        if let new {
            let unknown = try await transaction.query(
                """
                SELECT member FROM unnest(\(added)::text[]) member
                WHERE NOT EXISTS (SELECT FROM scim_resources WHERE user_id = member) LIMIT 1
                """)
            if let member = try unknown.first?.get("member", as: String.self) {
                throw SCIMError(
                    .invalidValue, "The member '\(member)' is not the id of a User. Groups cannot be nested.")
            }
            try await save(.group, id, new.setting("members", to: nil), in: transaction)
            try await transaction.query(
                "DELETE FROM scim_members WHERE group_id = \(id) AND member_id = ANY(\(removed))")
            try await transaction.query("INSERT INTO scim_members SELECT \(id), unnest(\(added)::text[])")
        } else {
            try await transaction.query("DELETE FROM scim_resources WHERE id = \(id)")
        }
        func entry(_ group: JSONValue?, _ members: [String]) -> JSONValue? {
            guard let group else { return nil }
            return .fields([
                "name": group["displayName"], "externalId": group["externalId"],
                "members": .list(members.map(JSONValue.text)),
            ])
        }
        guard entry(old, removed) != entry(new, added) else { return }
        try await AuditLog.record(
            kind: "scim-groups", id: id, before: entry(old, removed), after: entry(new, added), by: author,
            at: services.now, in: transaction)
        let isRenamed = entry(old, []) != entry(new, [])
        try await updateGrants(of: removed + (isRenamed ? Array(after) : added), by: author, in: transaction)
    }

    private func save(
        _ type: ResourceType, _ id: String, _ document: JSONValue, in transaction: Transaction
    ) async throws {
        let user: String? = type == .user ? id : nil
        let group: String? = type == .group ? document["displayName"]?.text?.cleaned : nil
        let now = services.now
        try await transaction.query(
            """
            INSERT INTO scim_resources VALUES (\(id), \(type.rawValue), \(user), \(group),
                \(document["externalId"]?.text), \(document.encodedText), \(now), \(now))
            ON CONFLICT (id) DO UPDATE SET group_name = excluded.group_name, external_id = excluded.external_id,
                document = excluded.document, modified_at = excluded.modified_at
            """)
    }

    private static func members(of group: JSONValue?) -> Set<String> {
        Set((group?["members"]?.list ?? []).map { $0["value"]?.text ?? "" })
    }

    private static func name(of user: JSONValue) -> String {
        let parts: [String] = ["givenName", "familyName"].compactMap { user["name"]?[$0]?.text }
        let names: [String?] = [
            user["displayName"]?.text, user["name"]?["formatted"]?.text, parts.joined(separator: " "),
            user["userName"]?.text,
        ]
        return names.compactMap { $0?.cleaned }.first { !$0.isEmpty } ?? ""
    }
}
