import { api, hasStatus, useLoad, useSession } from "../../../../shared/api";
import type { QualityDetail } from "../../../../shared/api/generated";
import { Facts, HoldBanner } from "../../../../shared/conversation";
import { Link, useQueryParameter } from "../../../../shared/router";
import { NotFoundPage } from "../../../../shared/shell";
import { formatDateTime, formatDuration, formatList } from "../../../../shared/text";
import { mediumOf, Page, Section, WhenLoaded } from "../../../../shared/ui";
import { CoachButton } from "../CoachButton";
import { AssignEvaluation } from "../evaluations/AssignEvaluation";
import { LoadedPlayer, useInteraction } from "../player/InteractionPlayer";
import { searchPath } from "../search/address";
import { InteractionBadges } from "./Badges";
import { Evaluations, Survey } from "./Results";
import { Retention } from "./Retention";
import { t } from "./texts";
import "./interaction.css";

export function InteractionPage({ id }: { id: string }) {
  const [line] = useQueryParameter("line");
  const result = useInteraction(id);
  if (hasStatus(result.error, 404)) return <NotFoundPage />;
  const interaction = result.data?.interaction;
  const title = interaction
    ? t("title", { medium: mediumOf(interaction.mediaType).label, time: formatDateTime(interaction.startedAt) })
    : t("interaction");
  return (
    <Page
      title={title}
      parent={{ label: t("search"), to: searchPath }}
      actions={
        interaction && (
          <>
            <CoachButton agent={interaction.agent} conversation={interaction.conversation} />
            <AssignEvaluation interaction={interaction} onAssigned={result.reload} />
          </>
        )
      }
    >
      {interaction && <HoldBanner id={interaction.conversation} flush omitsProtection />}
      <WhenLoaded result={result}>
        {(detail) => (
          <div className="quality-interaction ui-report">
            <LoadedPlayer detail={detail} line={line ? Number(line) : undefined} onRestored={result.reload} />
            <div className="stack">
              <Details detail={detail} />
              <Evaluations evaluations={detail.evaluations} />
              {detail.survey && <Survey survey={detail.survey} />}
              <Retention interaction={detail.interaction} onChange={result.reload} />
            </div>
          </div>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Details({ detail: { interaction, names: topics } }: { detail: QualityDetail }) {
  const { conversation, queue, agents, direction, seconds } = interaction;
  const names = useLoad(
    (signal) => api.get("/conversations/{id}/names", { path: { id: conversation }, signal }),
    [],
  ).data;
  const { permissions } = useSession();
  return (
    <Section title={t("details")}>
      <div className="quality-badges row">
        <InteractionBadges interaction={interaction} topicName={(topic) => topics[topic] ?? topic} />
      </div>
      <Facts
        facts={[
          [t("queue"), names?.queues[queue] ?? queue],
          [t("agents"), formatList(agents.map((agent) => names?.agents[agent] ?? agent))],
          [t("direction"), t(direction === "outbound" ? "outbound" : "inbound")],
          [t("duration"), agents.length > 0 && formatDuration(seconds)],
          [t("sentimentSource"), interaction.sentimentSource && t(`source.${interaction.sentimentSource}`)],
        ]}
      />
      {permissions.includes("reports.readAll") && (
        <Link to={`/reports/interactions/${encodeURIComponent(conversation)}`}>{t("timeline")}</Link>
      )}
    </Section>
  );
}
