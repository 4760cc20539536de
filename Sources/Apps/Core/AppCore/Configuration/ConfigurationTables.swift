/// The tables that all configuration kinds share.
enum ConfigurationTables {
    static let schema = """
        CREATE TABLE configuration (
            kind text NOT NULL,
            id text COLLATE "C" NOT NULL,
            version bigint NOT NULL,
            division text,
            document json NOT NULL,
            search_text text NOT NULL,
            PRIMARY KEY (kind, id)
        );
        CREATE TABLE configuration_changes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            time timestamptz NOT NULL,
            author text NOT NULL,
            kind text NOT NULL,
            document_id text NOT NULL,
            before json,
            after json
        );
        CREATE INDEX configuration_changes_by_kind ON configuration_changes (kind, id);
        """
    static let secrets = "ALTER TABLE configuration ADD COLUMN secrets json NOT NULL DEFAULT '{}'"
}
