import AppCore
import CustomerSearch
import Database

/// Colleagues' documents, with their versions and access rights.
package enum Workspaces: Feature {
    package static let name = "workspaces"
    package static let permissions = [Permission.useDocuments, .manageWorkspaces]
    package static let fileTables = ["workspace_files"]
    package static let migrations = [
        """
        CREATE TABLE workspaces (
            id text PRIMARY KEY, name text NOT NULL, personal_of text UNIQUE, creator text,
            quota_megabytes integer NOT NULL, left_at timestamptz
        );
        CREATE TABLE workspace_documents (
            id text PRIMARY KEY, workspace text NOT NULL REFERENCES workspaces, name text NOT NULL,
            name_key text NOT NULL, search_key text NOT NULL, tags text[] NOT NULL, version integer NOT NULL,
            customer text, trashed_at timestamptz, trashed_by text
        );
        CREATE INDEX ON workspace_documents (workspace);
        CREATE UNIQUE INDEX ON workspace_documents (workspace, name_key) WHERE trashed_at IS NULL;
        CREATE INDEX ON workspace_documents (trashed_at) WHERE trashed_at IS NOT NULL;
        CREATE INDEX ON workspace_documents (customer) WHERE customer IS NOT NULL;
        CREATE TABLE workspace_grants (
            workspace text NOT NULL REFERENCES workspaces ON DELETE CASCADE,
            document text REFERENCES workspace_documents ON DELETE CASCADE,
            kind text NOT NULL, subject text NOT NULL, role text NOT NULL
        );
        CREATE UNIQUE INDEX ON workspace_grants (workspace, coalesce(document, ''), kind, subject);
        CREATE INDEX ON workspace_grants (document);
        CREATE INDEX ON workspace_grants (kind, subject);
        CREATE TABLE workspace_files (
            id text PRIMARY KEY, document text NOT NULL REFERENCES workspace_documents, size bigint NOT NULL,
            content_type text NOT NULL, digest text NOT NULL
        );
        CREATE INDEX ON workspace_files (document);
        CREATE TABLE workspace_versions (
            document text REFERENCES workspace_documents ON DELETE CASCADE, number integer, file text NOT NULL,
            author_name text NOT NULL, time timestamptz NOT NULL, comment text, restored_from integer,
            replaced_at timestamptz, PRIMARY KEY (document, number)
        );
        CREATE INDEX ON workspace_versions (replaced_at);
        CREATE TABLE workspace_copies (
            document text REFERENCES workspace_documents ON DELETE CASCADE, user_id text, version integer NOT NULL,
            PRIMARY KEY (document, user_id)
        );
        CREATE TABLE workspace_texts (
            document text PRIMARY KEY REFERENCES workspace_documents ON DELETE CASCADE,
            position bigint GENERATED ALWAYS AS IDENTITY UNIQUE, state text NOT NULL, problem text,
            passages text[] NOT NULL, lines text[] NOT NULL, terms text[] NOT NULL
        );
        CREATE INDEX ON workspace_texts USING gin (terms);
        """,
        """
        -- These pictures were stored as plain downloads.
        UPDATE workspace_files SET content_type = picture.type
        FROM workspace_documents AS item,
            (VALUES ('avif', 'image/avif'), ('bmp', 'image/bmp'), ('hei[cf]', 'image/heic'), ('tiff?', 'image/tiff'))
                AS picture (ending, type)
        WHERE item.id = document AND content_type = 'application/octet-stream' AND item.name ~* ('[.]' || ending || '$')
        """,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any MentionSource.Type).self, by: DocumentMentions.self)
        declarations.provide((any RevocationSource.Type).self, by: Self.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? {
        CustomerDocuments(services: services)
    }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await WorkspaceAdministration(services: services).removeUser(id, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        let groups = StaffGroups(services: services)
        registry.routes +=
            WorkspaceRoutes(services: services, groups: groups).routes
            + GrantRoutes(services: services, groups: groups).routes
            + DocumentRoutes(services: services, groups: groups).routes
            + VersionRoutes(services: services, groups: groups).routes
        registry.jobs += [DocumentFiles(services: services).discardJob, DocumentIndex(services: services).job]
    }
}

extension Permission {
    static let useDocuments = Permission(
        "documents.use", roles: [.admin, .supervisor, .agent], extraRoles: [.businessUser])
    static let manageWorkspaces = Permission("workspaces.manage", roles: [.admin])
}
