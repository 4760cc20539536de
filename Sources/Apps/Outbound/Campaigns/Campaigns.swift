import AppCore
import Channels

/// Campaigns, their progress, and the record of every attempt. Other features dial and send.
package enum Campaigns: Feature {
    package static let name = "campaigns"
    package static let permissions: [Permission] = [.readCampaigns, .manageCampaigns, .runCampaigns]
    /// A backup lacks the attempts that followed it, so no campaign runs after a restore.
    package static let progressTables = ["campaign_runs"]
    package static let migrations = [
        """
        CREATE TABLE campaign_runs (
            campaign text PRIMARY KEY,
            is_complete boolean NOT NULL DEFAULT false,
            problem text,
            hold_until timestamptz,
            next_send_at timestamptz,
            pacing text,
            agents integer,
            idle_agents integer
        );
        CREATE TABLE campaign_cursors (campaign text PRIMARY KEY, position bigint NOT NULL);
        CREATE TABLE campaign_contacts (
            contact bigint REFERENCES contacts ON DELETE CASCADE,
            campaign text,
            rank bigint NOT NULL,
            lane text NOT NULL,
            state text NOT NULL DEFAULT 'ready',
            reason text,
            detail text,
            due_at timestamptz,
            history jsonb NOT NULL DEFAULT '[]',
            PRIMARY KEY (contact, campaign)
        );
        CREATE INDEX ON campaign_contacts (campaign, state, reason);
        CREATE INDEX ON campaign_contacts (campaign, rank) WHERE state = 'ready';
        CREATE INDEX ON campaign_contacts (campaign, lane, rank) WHERE state = 'ready';
        CREATE INDEX ON campaign_contacts (campaign, due_at, rank) WHERE state = 'waiting';
        CREATE TABLE campaign_attempts (
            id text PRIMARY KEY,
            position bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
            campaign text NOT NULL,
            division text NOT NULL,
            list text NOT NULL DEFAULT '',
            contact bigint,
            channel text NOT NULL,
            mode text NOT NULL,
            address text,
            queue text NOT NULL DEFAULT '',
            agent text NOT NULL DEFAULT '',
            tag text NOT NULL DEFAULT '',
            sender text,
            sender_name text,
            conversation text,
            began timestamptz NOT NULL,
            updated timestamptz NOT NULL,
            is_placed boolean NOT NULL DEFAULT false,
            answered_at timestamptz,
            waiting_at timestamptz,
            flow_at timestamptz,
            ended_at timestamptz,
            result text NOT NULL DEFAULT '',
            detail text,
            code text NOT NULL DEFAULT '',
            parts integer,
            talk_seconds float8,
            wrap_up_seconds float8
        );
        CREATE INDEX ON campaign_attempts (began);
        CREATE INDEX ON campaign_attempts USING gist (tstzrange(began, updated, '[]')) WHERE updated - began > '1 hour';
        CREATE INDEX ON campaign_attempts (campaign, began);
        CREATE INDEX ON campaign_attempts (campaign, position);
        CREATE INDEX ON campaign_attempts (address, began);
        CREATE INDEX ON campaign_attempts (contact);
        CREATE INDEX ON campaign_attempts (conversation);
        CREATE INDEX ON campaign_attempts (channel, campaign) WHERE ended_at IS NULL;
        """,
        "ALTER TABLE campaign_cursors ADD head bigint NOT NULL DEFAULT 0",
        """
        ALTER TABLE campaign_attempts ADD call_token text, ADD machine text;
        ALTER TABLE campaign_runs ADD failure_streak integer NOT NULL DEFAULT 0,
            ADD abandon_streak integer NOT NULL DEFAULT 0;
        """,
        AttemptWindow.schema,
        """
        -- The first start, or the last recycling of all contacts. Earlier attempts make no contact a duplicate.
        ALTER TABLE campaign_cursors ADD round_began timestamptz;
        -- Set on as many of the calls with the result machine as the campaign's estimate takes for people.
        ALTER TABLE campaign_attempts ADD counts_as_person boolean;
        """,
        """
        -- Hanging up on machines without an estimate was the default, and made silent calls that no cap counted.
        UPDATE configuration
        SET document = regexp_replace(document::text, '"detectsMachines": *true', '"detectsMachines":false')::json
        WHERE kind = 'campaigns' AND document->'dialing'->>'mode' <> 'agentless'
            AND document->'dialing'->>'onMachine' = 'hangUp' AND document->'dialing'->>'machineErrorPercent' IS NULL
        """,
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ConsentObserver.Type).self, by: Self.self)
    }

    /// ``ContactLists`` erases the attempts together with their contacts.
    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        let stores = CampaignStores(services)
        registry.add(stores.campaigns)
        registry.routes += CampaignRoutes(stores: stores).routes + AttemptRoutes(stores: stores).routes
        registry.routes += AgentRoutes(stores: stores).routes
        registry.jobs += [CampaignJob(stores).kind, Enrolment.jobKind(stores), UnansweredAttempts(stores: stores).job]
        registry.feedConsumers.append(AttemptConsumer(ledger: AttemptLedger(stores)))
        CampaignReports.register()
    }
}

/// A feature that makes the attempts of some campaigns.
package protocol CampaignFeature: Feature {
    static func runner(_ stores: CampaignStores) -> any CampaignRunner
}

package protocol CampaignRunner: Sendable {
    /// Returns why the campaign cannot start; nil also if it is another feature's.
    func problem(starting plan: CampaignPlan) async throws -> String?
    /// Runs about twice a second for each active campaign, on one instance at a time.
    func work(on plan: CampaignPlan) async throws
}

extension Permission {
    package static let readCampaigns = Permission(
        "campaigns.read", roles: [.admin, .supervisor, .reporting, .integration, .compliance])
    static let manageCampaigns = Permission("campaigns.manage", roles: [.admin])
    static let runCampaigns = Permission("campaigns.run", roles: [.admin, .supervisor, .integration])
}

extension KindInfo {
    package static func outbound(_ path: String, _ title: String, _ singular: String, _ description: String) -> KindInfo
    {
        KindInfo(
            path: path, title: title, singular: singular, description: description, read: .readCampaigns,
            write: .manageCampaigns)
    }
}
