import deleteIcon from "icons/trash.svg";
import { type ReactNode, type Ref, useImperativeHandle, useState } from "react";
import { api, useSession } from "../../../../shared/api";
import type { Evaluation } from "../../../../shared/api/generated";
import { Link, navigate } from "../../../../shared/router";
import { formatDateTime } from "../../../../shared/text";
import { Badge, Banner, ConfirmDialog, IconButton, Page } from "../../../../shared/ui";
import { CoachButton } from "../CoachButton";
import { InteractionPlayer, type PlayerHandle } from "../player/InteractionPlayer";
import { Transcript } from "../player/Transcript";
import { formatScore } from "../sheet/Sheet";
import { StateBadge } from "./StateBadge";
import { t } from "./texts";
import "./evaluations.css";

const listPath = "/quality/evaluations";

interface LayoutProps {
  evaluation: Evaluation;
  actions: ReactNode;
  /** Shown above both panes. */
  banner?: ReactNode;
  player?: Ref<PlayerHandle>;
  /** The form. */
  children: ReactNode;
}

/** An evaluation's page: the interaction and the history beside the form. */
export function Layout({ evaluation, actions, banner, player, children }: LayoutProps) {
  const { summary } = evaluation;
  const { permissions, user } = useSession();
  const [isDeleting, setDeleting] = useState(false);
  const isReviewer = permissions.includes("quality.review");
  const remove = async () => {
    await api.delete("/evaluations/{id}", { path: { id: String(summary.id) } });
    navigate(listPath, { force: true });
  };
  const controls = (
    <>
      {!summary.releasedAt && permissions.includes("evaluations.assign") && (
        <IconButton icon={deleteIcon} label={t("delete")} onClick={() => setDeleting(true)} />
      )}
      {summary.releasedAt && <CoachButton agent={summary.agent} conversation={summary.conversation} />}
      {actions}
    </>
  );
  const form = summary.calibration ? t("calibrationOf", { form: summary.formName }) : summary.formName;
  const title = user.id === summary.agent ? summary.formName : summary.agentName;
  return (
    <Page title={title} parent={{ label: t("evaluations"), to: listPath }} actions={controls}>
      {banner}
      <Notice evaluation={evaluation} />
      <div className="quality-evaluation">
        <section className="stack" aria-label={t("interaction")}>
          <div className="quality-evaluation-facts row">
            {summary.isAutomatic && <Badge>{t("automatic")}</Badge>}
            <StateBadge {...summary} />
            <span className="muted">
              {summary.isAutomatic
                ? t("aboutAutomatic", { form, version: summary.version })
                : t("about", { form, version: summary.version, evaluator: summary.evaluatorName })}
            </span>
            {isReviewer && <Link to={`/quality/interactions/${summary.interaction}`}>{t("openInteraction")}</Link>}
            {summary.calibration && summary.releasedAt && (
              <Link to={`/quality/calibrations/${summary.calibration}`}>{t("compare")}</Link>
            )}
          </div>
          {isReviewer ? (
            <InteractionPlayer interaction={summary.interaction} handle={player} />
          ) : (
            <OwnTranscript evaluation={evaluation} player={player} />
          )}
          <History evaluation={evaluation} />
        </section>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a form that is only read must be scrollable by keyboard. */}
        <section className="quality-evaluation-form stack" aria-label={t("form")} tabIndex={0}>
          {children}
        </section>
      </div>
      {isDeleting && (
        <ConfirmDialog
          title={t("deleteTitle")}
          description={t("deleteHint")}
          confirmLabel={t("delete")}
          danger
          onConfirm={remove}
          onClose={() => setDeleting(false)}
        />
      )}
    </Page>
  );
}

/** Says what the evaluation waits for. */
function Notice({ evaluation: { summary, history, canRespond } }: { evaluation: Evaluation }) {
  const isOwn = useSession().user.id === summary.agent;
  if (summary.state === "disputed") {
    const request = { agent: summary.agentName, comment: history.at(-1)?.comment ?? "" };
    return (
      <Banner tone="warning" flush>
        {isOwn ? t("awaitsReview") : t("disputed", request)}
      </Banner>
    );
  }
  if (summary.isAutomatic && summary.state === "released") {
    const answered = summary.answered ?? 0;
    const omitted = summary.omitted ?? 0;
    return (
      <Banner flush>
        {t(answered < omitted && !summary.isFatal ? "lowCoverage" : "coverage", {
          answered,
          count: answered + omitted,
        })}{" "}
        {canRespond ? t("respondToAutomatic") : summary.isWithheld && t("withheld")}
      </Banner>
    );
  }
  if (!canRespond || summary.state === "acknowledged") return null;
  const request = summary.state === "rescored" ? "respondToRescore" : "respondToRelease";
  return <Banner flush>{t(request, { score: formatScore(summary.score) })}</Banner>;
}

/** An agent may read the transcript, but not play the recording. */
function OwnTranscript({ evaluation: { lines, summary }, player }: Pick<LayoutProps, "evaluation" | "player">) {
  const [current, setCurrent] = useState(-1);
  useImperativeHandle(player, () => ({ showLine: setCurrent }), []);
  return (
    <Transcript
      lines={lines}
      markers={[]}
      agents={{ [summary.agent]: summary.agentName }}
      current={current}
      onChoose={setCurrent}
    />
  );
}

function History({ evaluation: { history, summary } }: { evaluation: Evaluation }) {
  if (history.length === 0 || summary.calibration) return null;
  return (
    <div>
      <h2>{t("history")}</h2>
      <ol className="quality-evaluation-history" aria-label={t("history")}>
        {[...history.entries()].map(([position, { action, author, time, comment, score }]) => (
          <li key={position}>
            <span>
              {author
                ? t(`event.${action}`, { author, score: formatScore(score) })
                : typeof score === "number"
                  ? t("event.automatic", { score: formatScore(score) })
                  : t("event.automaticWithoutTotal")}
            </span>
            <small className="muted">{formatDateTime(time)}</small>
            {comment && <p className="quality-comment">{comment}</p>}
          </li>
        ))}
      </ol>
    </div>
  );
}
