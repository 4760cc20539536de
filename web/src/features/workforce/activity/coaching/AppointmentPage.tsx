import { useState } from "react";
import { api, hasStatus, useAction, usePolled, useSession } from "../../../../shared/api";
import type { CoachingDetail, CoachingStateChange } from "../../../../shared/api/generated";
import { Facts } from "../../../../shared/conversation";
import { NotFoundPage } from "../../../../shared/shell";
import { Button, ConfirmDialog, LinkButton, Page, StaleBanner, toastError, WhenLoaded } from "../../../../shared/ui";
import { FileView, WebLink } from "../files";
import { Card, refreshMs } from "../parts";
import { coachingPath } from "../paths";
import { t as names } from "../texts";
import { describeWhen, StateBadge } from "./Appointments";
import { ConversationLink } from "./ConversationLink";
import { Notes } from "./Notes";
import { t } from "./texts";

export function AppointmentPage({ id }: { id: string }) {
  const result = usePolled(
    (signal) => api.get("/coaching-appointments/{id}", { path: { id }, signal }),
    [id],
    refreshMs,
  );
  if (hasStatus(result.error, 404)) return <NotFoundPage />;
  return (
    <Page
      title={result.data?.appointment.plan.title ?? t("appointment")}
      parent={{ label: names("coaching"), to: coachingPath }}
    >
      <StaleBanner result={result} />
      <WhenLoaded result={result}>
        {(detail) => (
          <div className="activity-page activity-columns">
            <div className="stack">
              <Summary detail={detail} onChange={result.reload} />
              <Material detail={detail} />
            </div>
            <Notes id={id} notes={detail.notes} onChange={result.reload} />
          </div>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Summary({ detail: { appointment }, onChange }: { detail: CoachingDetail; onChange: () => void }) {
  const { id, state, plan, agentName, facilitatorName } = appointment;
  const { user, permissions } = useSession();
  const [ending, setEnding] = useState<"complete" | "cancel">();
  const maySchedule = permissions.includes("coaching.schedule");
  const setState = (body: CoachingStateChange) =>
    api.put("/coaching-appointments/{id}/state", { path: { id: String(id) }, body }).finally(onChange);
  const start = useAction(() => setState({ state: "inProgress" }).catch(toastError));
  return (
    <Card title={t("appointment")} action={<StateBadge state={state} />}>
      <Facts
        facts={[
          [t("when"), describeWhen(appointment)],
          [t("agent"), agentName],
          [t("facilitator"), facilitatorName],
        ]}
      />
      {plan.description && <p className="activity-text">{plan.description}</p>}
      {(state === "scheduled" || state === "inProgress") && (
        <div className="activity-buttons">
          {state === "scheduled" && (
            <Button variant="primary" busy={start.busy} onClick={() => start.run()}>
              {t("start")}
            </Button>
          )}
          <Button variant={state === "scheduled" ? "secondary" : "primary"} onClick={() => setEnding("complete")}>
            {t("complete")}
          </Button>
          {maySchedule && <LinkButton to={`${coachingPath}/${id}/change`}>{t("change")}</LinkButton>}
          {(maySchedule || plan.facilitator === user.id) && (
            <Button onClick={() => setEnding("cancel")}>{t("cancel")}</Button>
          )}
        </div>
      )}
      {ending && (
        <ConfirmDialog
          title={t(`${ending}Title`)}
          description={t(`${ending}Hint`)}
          confirmLabel={t(ending)}
          danger={ending === "cancel"}
          onConfirm={() => setState({ state: ending === "cancel" ? "cancelled" : "completed" })}
          onClose={() => setEnding(undefined)}
        />
      )}
    </Card>
  );
}

function Material({ detail: { appointment, files } }: { detail: CoachingDetail }) {
  const [conversations, links] = [appointment.plan.conversations ?? [], appointment.plan.links ?? []];
  if (conversations.length + links.length + files.length === 0) return null;
  return (
    <Card title={t("material")}>
      {conversations.map((id, index) => (
        <ConversationLink key={id} id={id} number={index + 1} />
      ))}
      {[...new Set(links)].map((url) => (
        <WebLink key={url} url={url} />
      ))}
      {files.map((file) => (
        <FileView key={file.id} file={file} />
      ))}
    </Card>
  );
}
