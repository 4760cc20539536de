extension Quality {
    /// The tables of reports have the columns `began` and `updated`, with the indexes that a fact source needs.
    static let schema = """
        CREATE TABLE quality_interactions (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            conversation text COLLATE "C" NOT NULL,
            began timestamptz NOT NULL,
            updated timestamptz NOT NULL,
            ended timestamptz NOT NULL,
            is_new boolean NOT NULL DEFAULT true,
            revision integer NOT NULL DEFAULT 1,
            analysed integer NOT NULL DEFAULT 0,
            exported integer,
            export_keys text[] NOT NULL DEFAULT '{}',
            division text NOT NULL DEFAULT '',
            queue text NOT NULL DEFAULT '',
            agent text NOT NULL DEFAULT '',
            flow text NOT NULL DEFAULT '',
            media text NOT NULL DEFAULT '',
            channel text NOT NULL DEFAULT '',
            direction text NOT NULL DEFAULT '',
            queues text[] NOT NULL DEFAULT '{}',
            agents text[] NOT NULL DEFAULT '{}',
            groups text[] NOT NULL DEFAULT '{}',
            codes text[] NOT NULL DEFAULT '{}',
            seconds integer NOT NULL DEFAULT 0,
            policies text[] NOT NULL DEFAULT '{}',
            storage text NOT NULL DEFAULT 'available',
            delete_at timestamptz,
            archive_at timestamptz,
            screens_delete_at timestamptz,
            protection text,
            is_held boolean NOT NULL DEFAULT false,
            problem text,
            sentiment integer,
            trend integer,
            topics text[] NOT NULL DEFAULT '{}',
            UNIQUE (conversation, ended)
        );
        CREATE INDEX ON quality_interactions USING gin (topics);
        CREATE INDEX ON quality_interactions (agent, id);
        CREATE TABLE quality_transcripts (
            interaction bigint PRIMARY KEY REFERENCES quality_interactions ON DELETE CASCADE,
            transcript json NOT NULL,
            customer_words text NOT NULL,
            agent_words text NOT NULL,
            terms text[] COLLATE "C" NOT NULL
        );
        CREATE INDEX quality_transcripts_by_term ON quality_transcripts USING gin (terms) WITH (gin_pending_list_limit = 512);
        CREATE TABLE quality_searches (owner text, id text, name text NOT NULL, query text NOT NULL, PRIMARY KEY (owner, id));
        CREATE TABLE evaluation_form_versions (
            form text, version integer, document json NOT NULL, author text NOT NULL, time timestamptz NOT NULL,
            PRIMARY KEY (form, version)
        );
        CREATE TABLE evaluation_candidates (
            policy text,
            is_calibration boolean,
            interaction bigint REFERENCES quality_interactions ON DELETE CASCADE,
            pool text NOT NULL,
            period_end timestamptz NOT NULL,
            agent text NOT NULL,
            is_drawn boolean NOT NULL DEFAULT false,
            PRIMARY KEY (interaction, policy, is_calibration)
        );
        CREATE INDEX ON evaluation_candidates (policy, period_end);
        CREATE TABLE evaluations (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            interaction bigint NOT NULL REFERENCES quality_interactions ON DELETE CASCADE,
            calibration text NOT NULL,
            conversation text NOT NULL,
            division text NOT NULL,
            queue text NOT NULL,
            media text NOT NULL,
            agent text NOT NULL,
            agent_name text NOT NULL,
            is_agent_deleted boolean NOT NULL DEFAULT false,
            evaluator text NOT NULL,
            evaluator_name text NOT NULL,
            form text NOT NULL,
            version integer NOT NULL,
            policy text,
            state text NOT NULL DEFAULT 'assigned',
            revision integer NOT NULL DEFAULT 0,
            draft json,
            sheet json,
            score float8,
            critical_score float8,
            is_fatal boolean,
            history jsonb NOT NULL DEFAULT '[]',
            began timestamptz NOT NULL,
            updated timestamptz NOT NULL,
            released_at timestamptz,
            UNIQUE (interaction, form, agent, evaluator, calibration)
        );
        CREATE INDEX ON evaluations (evaluator, id);
        CREATE INDEX ON evaluations (agent, id);
        CREATE INDEX ON evaluations (calibration) WHERE calibration <> '';
        CREATE TABLE surveys (
            interaction bigint PRIMARY KEY REFERENCES quality_interactions ON DELETE CASCADE,
            token text UNIQUE,
            message text,
            recipient text,
            conversation text NOT NULL,
            division text NOT NULL,
            queue text NOT NULL,
            agent text NOT NULL,
            media text NOT NULL,
            channel text NOT NULL,
            form text NOT NULL,
            document json NOT NULL,
            omission text,
            began timestamptz NOT NULL,
            updated timestamptz NOT NULL,
            invited_at timestamptz NOT NULL,
            expires_at timestamptz NOT NULL,
            answered_at timestamptz,
            answers json,
            satisfaction integer,
            nps integer
        );
        CREATE INDEX ON surveys (recipient, invited_at);
        CREATE TABLE screen_parts (
            id text PRIMARY KEY,
            conversation text COLLATE "C" NOT NULL,
            agent text NOT NULL,
            monitor integer NOT NULL,
            started_at timestamptz NOT NULL,
            seconds float8 NOT NULL DEFAULT 0,
            chunks integer NOT NULL DEFAULT 0,
            bytes bigint NOT NULL DEFAULT 0
        );
        CREATE INDEX ON screen_parts (conversation);
        CREATE TABLE screen_chunks (id text PRIMARY KEY, part text NOT NULL REFERENCES screen_parts, number integer NOT NULL);
        CREATE INDEX ON screen_chunks (part, number);
        CREATE TABLE recording_pauses (conversation text COLLATE "C" NOT NULL, began timestamptz NOT NULL, ended timestamptz, author text NOT NULL);
        CREATE INDEX ON recording_pauses (conversation);
        """
        + ["quality_interactions", "evaluations", "surveys"].map {
            """
            CREATE INDEX ON \($0) (began);
            CREATE INDEX ON \($0) USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
            """
        }.joined()
}
