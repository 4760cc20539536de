import AppCore
import Database
import Foundation
import JSONDocuments
import SCIM
import TandemSDK

/// The provisioned users and groups. A user's id, username and active state are those of the table `users`.
struct SCIMStore: Sendable {
    typealias Resource = (type: ResourceType, json: JSONValue)

    /// A row of the view `scim_details`.
    private struct Details: Decodable {
        let id: String
        let document: JSONValue
        /// A group's members, or a user's groups.
        let related: JSONValue
        /// Nil for a group, as is `disabled`.
        let username: String?
        let disabled: Bool?
        let createdAt: Date
        let modifiedAt: Date
    }

    static let schema = """
        CREATE TABLE scim_resources (
            id text COLLATE "C" PRIMARY KEY,
            type text NOT NULL,
            user_id text COLLATE "C" UNIQUE REFERENCES users ON DELETE CASCADE,
            group_name text,
            external_id text,
            document json NOT NULL,
            created_at timestamptz NOT NULL,
            modified_at timestamptz NOT NULL,
            position bigint GENERATED ALWAYS AS IDENTITY UNIQUE
        );
        CREATE UNIQUE INDEX scim_groups_by_name ON scim_resources (lower(group_name));
        CREATE INDEX scim_resources_by_external_id ON scim_resources (external_id);
        CREATE TABLE scim_members (
            group_id text COLLATE "C" REFERENCES scim_resources ON DELETE CASCADE,
            member_id text COLLATE "C" REFERENCES scim_resources ON DELETE CASCADE,
            PRIMARY KEY (group_id, member_id)
        );
        CREATE INDEX scim_members_by_member ON scim_members (member_id);
        CREATE VIEW scim_details AS SELECT resource.*, username, disabled, coalesce(
            (SELECT json_agg(json_build_object('value', member_id) ORDER BY member_id)
             FROM scim_members WHERE group_id = resource.id),
            (SELECT json_agg(json_build_object('value', group_id, 'display', parent.group_name) ORDER BY group_id)
             FROM scim_members JOIN scim_resources parent ON parent.id = group_id WHERE member_id = resource.id),
            '[]') AS related
        FROM scim_resources resource LEFT JOIN users ON users.id = user_id;
        """
    /// The rows that a filtered search reads at a time.
    private static let batchSize = 500

    let users: Users
    let mappings: ConfigurationStore<GroupMapping>

    var services: Services { users.services }
    var baseURL: String { "\(services.settings.apiURL)/scim/v2" }

    func read(_ type: ResourceType, _ id: String, in database: some SQLExecutor) async throws -> JSONValue {
        let rows = try await database.query("SELECT * FROM scim_details WHERE id = \(id) AND type = \(type.rawValue)")
        guard let row = rows.first else { throw SCIMError(status: 404, "There is no \(type.rawValue) with this id.") }
        return try resource(row).json
    }

    /// Returns a page in the order of creation, and the number of all matches.
    func find(_ search: Search) async throws -> (page: [Resource], total: Int) {
        guard !search.filters.isEmpty else {
            let types = search.types.map(\.rawValue)
            let counted = try await services.database.query(
                "SELECT count(*) FROM scim_resources WHERE type = ANY(\(types))")
            let rows = try await services.database.query(
                """
                SELECT * FROM scim_details WHERE id IN (
                    SELECT id FROM scim_resources WHERE type = ANY(\(types))
                    ORDER BY position OFFSET \(search.offset) LIMIT \(search.count))
                ORDER BY position
                """)
            return (try rows.map(resource), try counted[0].get("count"))
        }
        var page: [Resource] = []
        var total: Int = 0
        for type in search.types {
            guard let filter = search.filters[type] else { continue }
            var rows: [Row] = []
            repeat {
                rows = try await candidates(type, equal: filter.equalities, after: rows.last?.get("position") ?? 0)
                for candidate in try rows.map(resource) where filter.matches(candidate.json) {
                    if total >= search.offset, page.count < search.count { page.append(candidate) }
                    total += 1
                }
            } while rows.count == Self.batchSize
        }
        return (page, total)
    }

    func groups(after cursor: String, limit: Int) async throws -> ItemList<ProvisionedGroup> {
        let rows = try await services.database.query(
            """
            SELECT id, group_name AS name, external_id,
                (SELECT count(*) FROM scim_members WHERE group_id = id) AS members
            FROM scim_resources WHERE user_id IS NULL AND id > \(cursor) ORDER BY id LIMIT \(limit + 1)
            """)
        return try ItemList(rows: rows, limit: limit, services)
    }

    /// Narrows a search by the indexed attributes, which are those that directories look up.
    private func candidates(_ type: ResourceType, equal values: JSONValue, after position: Int) async throws -> [Row] {
        let id = values["id"]?.text
        let external = values["externalId"]?.text
        let username = values["userName"]?.text?.cleaned
        let group = type == .group ? values["displayName"]?.text?.cleaned : nil
        return try await services.database.query(
            """
            SELECT * FROM scim_details WHERE type = \(type.rawValue) AND position > \(position)
              AND (\(id)::text IS NULL OR id = \(id)) AND (\(external)::text IS NULL OR external_id = \(external))
              AND (\(username)::text IS NULL OR lower(username) = lower(\(username)))
              AND (\(group)::text IS NULL OR lower(group_name) = lower(\(group)))
            ORDER BY position LIMIT \(Self.batchSize)
            """)
    }

    private func resource(_ row: Row) throws -> Resource {
        let details = try row.decode(Details.self)
        let type: ResourceType = details.username == nil ? .group : .user
        let other: ResourceType = type == .user ? .group : .user
        var json = details.document.setting("id", to: .text(details.id))
        if let username = details.username, let isDisabled = details.disabled {
            json = json.setting("userName", to: .text(username))
            if isDisabled || json["active"] != nil { json = json.setting("active", to: .flag(!isDisabled)) }
        }
        let base = baseURL
        let related: [JSONValue] = (details.related.list ?? []).map {
            $0.setting("$ref", to: .text("\(base)/\(other.endpoint)/\($0["value"]?.text ?? "")"))
        }
        let meta: JSONValue = [
            "resourceType": .text(type.rawValue), "created": .text(TandemJSON.text(of: details.createdAt)),
            "lastModified": .text(TandemJSON.text(of: details.modifiedAt)),
            "location": .text("\(base)/\(type.endpoint)/\(details.id)"),
        ]
        return (type, json.setting(type == .user ? "groups" : "members", to: .list(related)).setting("meta", to: meta))
    }
}
