extension Workforce {
    /// The tables of reports have the columns `began` and `updated`, which are equal, and `division`.
    static let schema = """
        CREATE TABLE imported_demand (planning_group text, day date, series json NOT NULL, PRIMARY KEY (planning_group, day));
        CREATE TABLE forecasts (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            unit text NOT NULL, division text NOT NULL, first_day date NOT NULL, weeks integer NOT NULL,
            description text NOT NULL, method text NOT NULL, author text NOT NULL, created_at timestamptz NOT NULL,
            revision integer NOT NULL DEFAULT 1, changes json NOT NULL DEFAULT '[]'
        );
        CREATE INDEX ON forecasts (unit, first_day);
        CREATE TABLE forecast_groups (
            forecast bigint REFERENCES forecasts ON DELETE CASCADE, planning_group text, series json NOT NULL,
            PRIMARY KEY (forecast, planning_group)
        );
        CREATE TABLE schedules (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            unit text NOT NULL, division text NOT NULL, first_day date NOT NULL, weeks integer NOT NULL,
            description text NOT NULL, forecast bigint REFERENCES forecasts, backlog json NOT NULL,
            revision integer NOT NULL DEFAULT 1, published_revision integer, published_at timestamptz,
            run text, request json, percent integer NOT NULL DEFAULT 0, step text, error text, result json,
            checked_revision integer
        );
        CREATE INDEX ON schedules (unit, first_day);
        CREATE TABLE schedule_groups (
            schedule bigint REFERENCES schedules ON DELETE CASCADE, planning_group text, corrections json NOT NULL, replay json,
            PRIMARY KEY (schedule, planning_group)
        );
        CREATE TABLE shifts (
            schedule bigint REFERENCES schedules ON DELETE CASCADE, is_published boolean, agent text, day date,
            starts_at timestamptz NOT NULL, activities text NOT NULL,
            PRIMARY KEY (schedule, is_published, agent, day)
        );
        CREATE INDEX ON shifts (agent, day) WHERE is_published;
        CREATE TABLE bookings (
            source text, agent text, starts_at timestamptz NOT NULL, ends_at timestamptz NOT NULL, title text NOT NULL, link text NOT NULL,
            PRIMARY KEY (source, agent)
        );
        CREATE INDEX ON bookings (agent, starts_at);
        CREATE TABLE agent_settings (agent text PRIMARY KEY, preferences json NOT NULL DEFAULT '{}', calendar_token text UNIQUE);
        CREATE TABLE time_off (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            agent text NOT NULL, unit text NOT NULL, division text NOT NULL, code text NOT NULL, dates date[] NOT NULL,
            start_minute integer, minutes integer NOT NULL, note text, state text NOT NULL, time_off_limit text,
            decided_by text, reason text, began timestamptz NOT NULL, updated timestamptz NOT NULL
        );
        CREATE INDEX ON time_off (agent);
        CREATE INDEX ON time_off (unit, state);
        CREATE INDEX ON time_off USING gin (dates);
        CREATE TABLE shift_trades (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            agent text NOT NULL, partner text, unit text NOT NULL, division text NOT NULL, state text NOT NULL,
            offered json NOT NULL, returned json, note text, reasons json NOT NULL DEFAULT '[]', decided_by text,
            starts_at timestamptz NOT NULL, began timestamptz NOT NULL, updated timestamptz NOT NULL
        );
        CREATE INDEX ON shift_trades (unit, id);
        CREATE TABLE adherence_days (
            agent text, began timestamptz, updated timestamptz NOT NULL, unit text NOT NULL, division text NOT NULL,
            scheduled float8 NOT NULL, adherent float8 NOT NULL, scheduled_on_queue float8 NOT NULL, on_queue float8 NOT NULL,
            exceptions float8 NOT NULL, PRIMARY KEY (agent, began)
        );
        """
        + ["time_off", "shift_trades", "adherence_days"].map {
            """
            CREATE INDEX ON \($0) (began);
            CREATE INDEX ON \($0) USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
            """
        }.joined()
}
