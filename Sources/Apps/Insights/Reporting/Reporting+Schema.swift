extension Reporting {
    /// The columns are documented at ``Interaction``, ``Leg`` and ``StatusPeriod``.
    static let factSchema = """
        CREATE TABLE report_interactions (
            began timestamptz NOT NULL, updated timestamptz NOT NULL, ended timestamptz, dormant float8,
            number integer, first integer NOT NULL, last integer NOT NULL,
            messages integer NOT NULL, posted integer NOT NULL,
            division text NOT NULL, queue text NOT NULL, media text NOT NULL, channel text NOT NULL,
            direction text NOT NULL, reason text NOT NULL, conversation text COLLATE "C", codes json, events json,
            PRIMARY KEY (conversation, number)
        );
        CREATE INDEX ON report_interactions (began);
        CREATE INDEX ON report_interactions (conversation) WHERE ended IS NULL;
        CREATE INDEX ON report_interactions USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        CREATE TABLE report_legs (
            began timestamptz NOT NULL, updated timestamptz NOT NULL, overflowed timestamptz, offered timestamptz,
            alerted timestamptz, exited timestamptz, ended timestamptz, handled timestamptz,
            counted boolean NOT NULL, transferred boolean NOT NULL, role text NOT NULL, outcome text,
            division text NOT NULL, queue text NOT NULL, media text NOT NULL, channel text NOT NULL,
            agent text NOT NULL, code text NOT NULL, skills text[] NOT NULL, attempt integer NOT NULL,
            target float8, wait float8, ring float8, talk float8, hold float8, wrapup float8,
            answered timestamptz, requeued timestamptz, number integer, interaction integer, ticket integer NOT NULL,
            part integer NOT NULL, priority integer NOT NULL, conversation text COLLATE "C", terms text[],
            PRIMARY KEY (conversation, number)
        );
        CREATE INDEX ON report_legs (began);
        CREATE INDEX ON report_legs USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        CREATE TABLE report_statuses (
            began timestamptz, ended timestamptz, agent text, division text NOT NULL,
            presence text NOT NULL, status text NOT NULL, busy boolean NOT NULL,
            PRIMARY KEY (began, agent)
        );
        CREATE INDEX ON report_statuses (agent) WHERE ended IS NULL;
        CREATE INDEX ON report_statuses USING gist (tstzrange(began, ended, '[]')) WHERE ended - began > '1 hour';
        CREATE TABLE report_names (
            kind text, id text, name text NOT NULL, is_language boolean NOT NULL, division text, PRIMARY KEY (kind, id));
        CREATE TABLE report_gaps (began timestamptz NOT NULL, ended timestamptz);
        """

    /// A measure is NULL where no fact counts for it.
    static let rollUpSchema = """
        CREATE TABLE report_stale_quarters (
            source text, quarter timestamptz, due timestamptz NOT NULL, PRIMARY KEY (source, quarter)
        );
        CREATE TABLE report_queue_quarters (
            quarter timestamptz NOT NULL, division text, queue text, media text, channel text, offered float8,
            answered float8, abandoned float8, longest_wait_ms float8, wait_ms float8, answered_in_target float8,
            left_queue float8, rated float8, short_abandons float8, abandoned_without_offer float8,
            abandoned_after_offer float8, abandon_ms float8, flow_outs float8, handled float8, handle_ms float8,
            talk_ms float8, hold_ms float8, after_contact_work_ms float8, transfers float8, consults float8,
            declined float8, unanswered float8
        );
        CREATE TABLE report_skill_quarters (LIKE report_queue_quarters, skills text[]);
        CREATE TABLE report_code_quarters (
            quarter timestamptz NOT NULL, division text, queue text, media text, channel text, code text,
            handled float8, handle_ms float8, talk_ms float8, hold_ms float8, after_contact_work_ms float8
        );
        CREATE TABLE report_agent_quarters (
            quarter timestamptz NOT NULL, division text, queue text, media text, channel text, agent text,
            alerted float8, accepted float8, accepted_promptly float8, accepted_late float8, alert_ms float8,
            handled float8, handle_ms float8, talk_ms float8, hold_ms float8, after_contact_work_ms float8,
            transfers float8, consults float8, declined float8, unanswered float8
        );
        CREATE TABLE report_outcome_quarters (
            quarter timestamptz NOT NULL, division text, queue text, media text, channel text, direction text,
            reason text, started float8, ended float8, duration_ms float8, long_interactions float8,
            reopened float8, dormant_ms float8
        );
        CREATE TABLE report_status_quarters (
            quarter timestamptz NOT NULL, division text, agent text, signed_in_ms float8, on_queue_ms float8,
            occupied_ms float8, idle_ms float8, not_responding_ms float8, off_queue_ms float8, available_ms float8,
            busy_ms float8, away_ms float8, break_ms float8, meal_ms float8, meeting_ms float8, training_ms float8
        );
        CREATE INDEX ON report_queue_quarters (quarter);
        CREATE INDEX ON report_skill_quarters (quarter);
        CREATE INDEX ON report_code_quarters (quarter);
        CREATE INDEX ON report_agent_quarters (quarter);
        CREATE INDEX ON report_outcome_quarters (quarter);
        CREATE INDEX ON report_status_quarters (quarter);
        """

    /// The columns are documented at ``TaskFact`` and ``BacklogChange``.
    static let taskSchema = """
        CREATE TABLE report_tasks (
            began timestamptz NOT NULL, updated timestamptz NOT NULL, seen timestamptz NOT NULL, ended timestamptz,
            due timestamptz, deadline timestamptz, paused timestamptz, breached timestamptz, escalated timestamptz,
            value float8 NOT NULL, wait float8, handle float8, number integer, priority integer NOT NULL,
            escalations integer NOT NULL, outcome text NOT NULL, division text NOT NULL, worktype text NOT NULL,
            queue text NOT NULL, workbin text NOT NULL, agent text NOT NULL, source text NOT NULL, segment text NOT NULL,
            category text NOT NULL, band text NOT NULL, status text NOT NULL, conversation text COLLATE "C",
            PRIMARY KEY (conversation, number)
        );
        CREATE INDEX ON report_tasks (began);
        CREATE INDEX ON report_tasks USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        CREATE TABLE report_backlog (
            began timestamptz, open integer NOT NULL, open_overdue integer NOT NULL, open_breached integer NOT NULL,
            open_paused integer NOT NULL, open_value numeric NOT NULL, division text, worktype text, queue text,
            workbin text, source text, segment text, category text, band text,
            PRIMARY KEY (began, division, worktype, queue, workbin, source, segment, category, band)
        );
        CREATE TABLE report_resource_quarters (
            quarter timestamptz NOT NULL, division text, worktype text, queue text, created float8, completed float8,
            cancelled float8, expired float8, escalated float8, breached float8, created_value float8,
            completed_value float8, lost_value float8, within_sla float8, with_sla float8, on_time float8,
            with_due_date float8, duration_ms float8, longest_ms float8, worked float8, wait_ms float8, handle_ms float8
        );
        CREATE TABLE report_task_quarters (
            LIKE report_resource_quarters, workbin text, source text, segment text, category text, band text);
        ALTER TABLE report_resource_quarters ADD agent text;
        CREATE INDEX ON report_task_quarters (quarter);
        CREATE INDEX ON report_resource_quarters (quarter);
        """

    /// The columns are documented at ``MessageFact``.
    static let messageSchema = """
        ALTER TABLE report_interactions ADD unanswered timestamptz;
        CREATE TABLE report_messages (
            began timestamptz NOT NULL, updated timestamptz NOT NULL, response float8, interaction integer,
            number integer, failed boolean NOT NULL, division text NOT NULL, queue text NOT NULL, media text NOT NULL,
            channel text NOT NULL, sender text NOT NULL, agent text NOT NULL, conversation text COLLATE "C",
            PRIMARY KEY (conversation, number, interaction)
        );
        CREATE INDEX ON report_messages (began);
        CREATE INDEX ON report_messages USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        CREATE TABLE report_message_quarters (
            quarter timestamptz NOT NULL, division text, queue text, media text, channel text, agent text,
            messages_received float8, messages_sent float8, automatic_messages float8, messages_failed float8,
            responses float8, response_ms float8
        );
        CREATE INDEX ON report_message_quarters (quarter);
        """

    /// Earlier responses have no `open_response`, so their roll-ups stay right with NULL in the new columns.
    static let openResponseSchema = """
        ALTER TABLE report_interactions ADD line text;
        ALTER TABLE report_messages ADD unmeasured boolean, ADD open_response float8;
        ALTER TABLE report_message_quarters
            ADD measured_responses float8, ADD open_response_ms float8, ADD longest_open_response_ms float8;
        """

    /// Earlier releases have no follow-ups, so their roll-ups stay right with NULL in the new column.
    static let repeatSchema =
        "ALTER TABLE report_legs ADD repeated boolean;"
        + ["queue", "skill", "code", "agent"].map { "ALTER TABLE report_\($0)_quarters ADD handled_again float8;" }
        .joined()

    /// Earlier facts count as they did: answered when accepted, and with campaigns among the conversations.
    static let replySchema = """
        ALTER TABLE report_legs ADD taken timestamptz, ADD unreplied boolean;
        ALTER TABLE report_interactions ADD unprompted boolean;
        ALTER TABLE report_messages ADD forward boolean;
        ALTER TABLE report_queue_quarters ADD not_replied float8;
        ALTER TABLE report_skill_quarters ADD not_replied float8;
        """

    static let unmeasuredIndex =
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS report_messages_began_idx1 ON report_messages (began) WHERE unmeasured"

    /// Lets a small queue's history be read without that of the large ones.
    static let queueIndex =
        "CREATE INDEX CONCURRENTLY IF NOT EXISTS report_legs_queue_began_idx ON report_legs (queue, began)"
}
