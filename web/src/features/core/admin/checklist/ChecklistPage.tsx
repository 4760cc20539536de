import doneIcon from "icons/check-lg.svg";
import { useRef } from "react";
import { usePolled, useSession } from "../../../../shared/api";
import { Link } from "../../../../shared/router";
import { Icon, LinkButton, Page, ProgressBar, Section, WhenLoaded } from "../../../../shared/ui";
import { WidgetSnippet } from "../kinds/WidgetSnippet";
import { adminPath, newId } from "../paths";
import { type Progress, readProgress, type Step, steps } from "./progress";
import { t } from "./texts";
import "./ChecklistPage.css";

const refreshMilliseconds = 3000;
/** Each reading lists all agents and users, so a large centre is read less often. */
const millisecondsPerPerson = 6;
const furtherKinds = [
  "organization",
  "schedules",
  "standard-responses",
  "wrap-up-codes",
  "identity-providers",
] as const;

/** Leads from an empty installation to the first answered chat. */
export function ChecklistPage() {
  const last = useRef<Progress>();
  const loaded = usePolled(
    async (signal) => {
      if (!last.current?.done.includes("chat")) last.current = await readProgress(signal);
      return last.current;
    },
    [],
    Math.max(refreshMilliseconds, (last.current?.peopleRead ?? 0) * millisecondsPerPerson),
  );
  return (
    <Page title={t("title")}>
      <WhenLoaded result={loaded}>{(progress) => <Checklist progress={progress} />}</WhenLoaded>
    </Page>
  );
}

function Checklist({ progress }: { progress: Progress }) {
  const { done } = progress;
  const current = steps.find((step) => !done.includes(step));
  return (
    <div className="checklist stack">
      <Section
        title={t(current ? "heading" : "finished")}
        description={t("count", { done: done.length, all: steps.length })}
      >
        <ProgressBar label={t("title")} value={done.length / steps.length} tone={current ? "accent" : "success"} />
        <ol aria-label={t("steps")}>
          {steps.map((step, index) => (
            <li key={step} aria-current={step === current ? "step" : undefined}>
              <span
                className="checklist-mark"
                data-tone={done.includes(step) ? "success" : step === current ? "accent" : "neutral"}
              >
                {done.includes(step) ? (
                  <>
                    <Icon icon={doneIcon} />
                    <span className="visually-hidden">{t("done")}</span>
                  </>
                ) : (
                  index + 1
                )}
              </span>
              <div>
                <h3>{t(`${step}.title`)}</h3>
                {!done.includes(step) && <p className="muted">{t(`${step}.hint`)}</p>}
                {step === current && (
                  <div className="checklist-action">
                    <StepAction step={step} progress={progress} />
                  </div>
                )}
              </div>
            </li>
          ))}
        </ol>
      </Section>
      <Section title={t("further")}>
        {furtherKinds.map((kind) => (
          <div key={kind}>
            <Link to={adminPath(kind)}>{t(`${kind}.title`)}</Link>
            <p className="muted">{t(`${kind}.hint`)}</p>
          </div>
        ))}
      </Section>
    </div>
  );
}

function StepAction({
  step,
  progress: { deployment, unstaffedQueue, username = "" },
}: {
  step: Step;
  progress: Progress;
}) {
  const { user } = useSession();
  const button = (to: string, label: string) => (
    <LinkButton variant="primary" to={to}>
      {label}
    </LinkButton>
  );
  switch (step) {
    case "queue":
      return button(adminPath("queues", newId), t("queue.action"));
    case "agent":
      return unstaffedQueue
        ? button(`${adminPath("queues", unstaffedQueue)}?tab=members`, t("agent.members"))
        : button(adminPath("users", newId), t("agent.action"));
    case "widget":
      return button(adminPath("web-deployments", newId), t("widget.action"));
    case "online":
      return username === user.username ? (
        button("/desktop", t("online.action"))
      ) : (
        <p>{t("online.signIn", { address: location.origin, username })}</p>
      );
    case "chat":
      return deployment ? <WidgetSnippet id={deployment.id} origins={deployment.allowedOrigins} /> : null;
  }
}
