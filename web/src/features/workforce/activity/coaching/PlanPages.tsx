import { api, largestPage, useLoad } from "../../../../shared/api";
import type { CoachingAppointment } from "../../../../shared/api/generated";
import { navigate, useQueryParameter } from "../../../../shared/router";
import { Badge, Button, Page, toast, toastError, WhenLoaded } from "../../../../shared/ui";
import { Card, Item } from "../parts";
import { coachingPath } from "../paths";
import { t as names } from "../texts";
import { describeWhen, inOrder } from "./Appointments";
import { PlanForm } from "./PlanForm";
import { t } from "./texts";

const parent = { label: names("coaching"), to: coachingPath };

/** With `?agent=ID&conversation=ID`, as the quality pages link to it, it also offers the agent's open appointments. */
export function NewAppointmentPage() {
  const [agent] = useQueryParameter("agent");
  const [conversation] = useQueryParameter("conversation");
  return (
    <Page title={t("schedule")} parent={parent}>
      <div className="activity-page activity-narrow stack">
        {agent && conversation && <Existing agent={agent} conversation={conversation} />}
        <PlanForm initial={{ title: "", agent, minutes: 30, conversations: conversation ? [conversation] : [] }} />
      </div>
    </Page>
  );
}

function Existing({ agent, conversation }: { agent: string; conversation: string }) {
  const open = useLoad(
    (signal) => api.get("/coaching-appointments", { query: { agent, open: "true", limit: largestPage }, signal }),
    [agent],
  );
  const add = async (id: string) => {
    // The plan is replaced as a whole, so start from its latest version.
    const { plan } = (await api.get("/coaching-appointments/{id}", { path: { id } })).appointment;
    const conversations = [...new Set([...(plan.conversations ?? []), conversation])];
    await api.put("/coaching-appointments/{id}", { path: { id }, body: { ...plan, conversations } });
    toast(t("added"));
    navigate(`${coachingPath}/${id}`, { force: true });
  };
  const item = (appointment: CoachingAppointment) => {
    const { id, plan, facilitatorName } = appointment;
    return (
      <Item key={id} title={plan.title} lines={[describeWhen(appointment), t("with", { name: facilitatorName })]}>
        {plan.conversations?.includes(conversation) ? (
          <Badge tone="success">{t("alreadyAdded")}</Badge>
        ) : (
          <Button size="small" onClick={() => add(String(id)).catch(toastError)}>
            {t("addHere")}
          </Button>
        )}
      </Item>
    );
  };
  return (
    <WhenLoaded result={open}>
      {({ items }) =>
        items.length > 0 && (
          <Card title={t("addToExisting")}>
            <ul className="activity-items">{inOrder(items).map(item)}</ul>
          </Card>
        )
      }
    </WhenLoaded>
  );
}

export function ChangePage({ id }: { id: string }) {
  const result = useLoad((signal) => api.get("/coaching-appointments/{id}", { path: { id }, signal }), [id]);
  return (
    <Page title={t("changeTitle")} parent={parent}>
      <div className="activity-page activity-narrow">
        <WhenLoaded result={result}>
          {(stored) => <PlanForm initial={stored.appointment.plan} stored={stored} />}
        </WhenLoaded>
      </div>
    </Page>
  );
}
