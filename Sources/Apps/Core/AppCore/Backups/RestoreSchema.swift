import Database

/// Rebuilds a backup's tables in a schema of their own, and then swaps them for the live ones.
///
/// A backup holds only rows. The tables come from this program's migrations, so a restore runs no SQL from a file.
struct RestoreSchema {
    private let transaction: Transaction
    private let liveSchema: String

    /// From here on, the transaction's table names refer to the restored tables.
    init(loading versions: [String: Int], _ migrations: [Migrations], in transaction: Transaction) async throws {
        self.transaction = transaction
        liveSchema = try await transaction.query("SELECT current_schema() AS name")[0].get("name")
        try await transaction.query("CREATE SCHEMA tandem_restore")
        try await transaction.query("SET LOCAL search_path = tandem_restore, \(identifier: liveSchema)")
        let atBackup = migrations.map {
            Migrations(feature: $0.feature, Array($0.scripts.prefix(versions[$0.feature] ?? 0)))
        }
        try await Migrations.apply(atBackup, in: transaction)
        try await transaction.run(Self.loadBatches)
        try await Migrations.apply(migrations, in: transaction)
        try await transaction.query("DROP TABLE tandem_restore.migrations")
        // The backup's rows do not show which ids were used by deleted rows, or skipped by an earlier restore.
        try await transaction.query(
            """
            SELECT setval(format('tandem_restore.%I', sequencename), live.last_value)
            FROM pg_sequences live JOIN pg_sequences restored USING (sequencename)
            WHERE live.schemaname::text = \(liveSchema) AND restored.schemaname = 'tandem_restore'
                AND live.last_value > coalesce(restored.last_value, 0)
            """)
    }

    /// Records the ``ReplacedFiles``.
    func noteReplacedFiles(of tables: [String]) async throws {
        for table in tables {
            try await transaction.query(
                """
                INSERT INTO replaced_files SELECT id FROM \(identifier: liveSchema).\(identifier: table)
                EXCEPT SELECT id FROM \(identifier: table) ON CONFLICT DO NOTHING
                """, timeout: .seconds(3_600))
        }
    }

    func replaceLiveTables() async throws {
        // Requests queue behind these locks, so give way to a backup in progress.
        try await transaction.query("SET LOCAL lock_timeout = '2s'")
        let tables = try await transaction.tables()
        for table in tables {
            try await transaction.query("DROP TABLE \(identifier: liveSchema).\(identifier: table) CASCADE")
        }
        let views = try await transaction.query("SELECT viewname FROM pg_views WHERE schemaname = current_schema()")
        for table in try tables + views.map({ try $0.get("viewname") }) {
            try await transaction.query("ALTER TABLE \(identifier: table) SET SCHEMA \(identifier: liveSchema)")
        }
        for row in try await transaction.query(
            "SELECT proname FROM pg_proc WHERE pronamespace = 'tandem_restore'::regnamespace")
        {
            let name: String = try row.get("proname")
            try await transaction.query("DROP FUNCTION \(identifier: liveSchema).\(identifier: name)")
            try await transaction.query("ALTER FUNCTION \(identifier: name) SET SCHEMA \(identifier: liveSchema)")
        }
        try await transaction.query("DROP SCHEMA tandem_restore")
    }

    /// Foreign keys are dropped during the load and checked afterwards, so the order of tables does not matter.
    private static let loadBatches = """
        DO $$
        DECLARE
            space oid := 'tandem_restore'::regnamespace;
            item record;
            add_keys text := '';
        BEGIN
            FOR item IN SELECT conrelid::regclass AS name, conname, pg_get_constraintdef(oid) AS definition
                FROM pg_constraint WHERE connamespace = space AND contype = 'f'
            LOOP
                add_keys := add_keys
                    || format('ALTER TABLE %s ADD CONSTRAINT %I %s;', item.name, item.conname, item.definition);
                EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I', item.name, item.conname);
            END LOOP;
            FOR item IN SELECT relname, string_agg(quote_ident(attname), ',') AS names
                FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
                WHERE relnamespace = space AND relkind = 'r' AND relname <> 'migrations'
                    AND attnum > 0 AND NOT attisdropped AND attgenerated = '' GROUP BY relname
            LOOP
                EXECUTE format(
                    'TRUNCATE %1$I;
                    INSERT INTO %1$I (%2$s) OVERRIDING SYSTEM VALUE SELECT %2$s FROM (
                        SELECT loaded.* FROM restore_batches AS batch, unnest(batch.content::%1$I[]) AS loaded
                        WHERE batch.table_name = %1$L) AS restored;
                    ANALYZE %1$I', item.relname, item.names);
            END LOOP;
            FOR item IN SELECT relname, attname FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
                WHERE relnamespace = space AND relkind = 'r' AND attidentity <> '' AND NOT attisdropped
            LOOP
                EXECUTE format(
                    'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), max(%2$I)) FROM %1$I',
                    item.relname, item.attname);
            END LOOP;
            EXECUTE add_keys;
        END $$
        """
}
