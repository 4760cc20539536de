import removeIcon from "icons/x-lg.svg";
import { type ReactNode, useState } from "react";
import { api, useAction, useLoad, useSession } from "../../../../shared/api";
import type { CoachingDetail, CoachingPlan } from "../../../../shared/api/generated";
import {
  FormContext,
  LeaveGuard,
  type Listed,
  ReferenceField,
  Rows,
  readLists,
  standingErrors,
  TextField,
  withValue,
} from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import { Button, Form, IconButton, rejectFields, Section, toast } from "../../../../shared/ui";
import { FileLink, UploadButton } from "../files";
import { coachingPath } from "../paths";
import { ConversationLink } from "./ConversationLink";
import { TimeFields } from "./TimeFields";
import { t } from "./texts";

type People = Partial<Record<"agents" | "evaluators", Listed[]>>;

/** Schedules an appointment, or changes the stored one. */
export function PlanForm({ initial, stored }: { initial: CoachingPlan; stored?: CoachingDetail }) {
  const { user } = useSession();
  const [plan, setPlan] = useState(initial);
  const [sent, setSent] = useState(initial);
  const [files, setFiles] = useState(stored?.files ?? []);
  const people = useLoad((signal) => readLists<People>(["agents", "evaluators"], signal), []);
  const { agents, evaluators = [] } = people.data ?? { agents: [] };
  const set = (pointer: string, value: unknown) => setPlan((last) => withValue(last, pointer, value) as CoachingPlan);
  const save = useAction(async () => {
    setSent(plan);
    const lacksTime = !plan.start && !plan.date;
    rejectFields({
      "/title": !plan.title?.trim() && t("titleMissing"),
      "/agent": !plan.agent && t("agentMissing"),
      "/start": lacksTime && t("chooseTime"),
      "/date": lacksTime && t("chooseDate"),
    });
    const body = { ...plan, files: files.map(({ id }) => id), links: plan.links?.filter(Boolean) };
    const { id } = await (stored
      ? api.put("/coaching-appointments/{id}", { path: { id: String(stored.appointment.id) }, body })
      : api.post("/coaching-appointments", { body }));
    toast(t(stored ? "saved" : "scheduled"));
    navigate(`${coachingPath}/${id}`, { replace: true, force: true });
  });
  const facilitators = [...new Map([...evaluators, ...(agents ?? [])].map((each) => [each.id, each])).values()].filter(
    ({ id }) => id !== plan.agent && (id !== user.id || id === plan.facilitator),
  );
  const form = { document: plan, errors: standingErrors(save.error, sent, plan), readOnly: false, set };
  const conversations = plan.conversations ?? [];
  return (
    <FormContext.Provider value={form}>
      <Form error={save.error ?? people.error} onSubmit={save.run}>
        <Section title={stored?.appointment.agentName ?? t("newAppointment")}>
          <TextField at="/title" label={t("title")} />
          <div className="editing-row">
            {!stored && (
              <ReferenceField at="/agent" label={t("agent")} among={agents} onChange={() => set("/start", undefined)} />
            )}
            <ReferenceField at="/facilitator" label={t("facilitator")} among={facilitators} none={t("myself")} />
          </div>
          <TextField at="/description" label={t("description")} multiline optional />
        </Section>
        <Section title={t("time")}>
          {plan.agent ? (
            <TimeFields plan={plan} stored={stored?.appointment} failure={save.error} />
          ) : (
            <p className="muted">{t("chooseAgentFirst")}</p>
          )}
        </Section>
        <Section title={t("material")}>
          {conversations.map((id, index) => (
            <Removable
              key={id}
              name={t("conversation", { number: index + 1 })}
              onRemove={() =>
                set(
                  "/conversations",
                  conversations.filter((each) => each !== id),
                )
              }
            >
              <ConversationLink id={id} number={index + 1} />
            </Removable>
          ))}
          {files.map((file) => (
            <Removable key={file.id} name={file.name} onRemove={() => setFiles(files.filter((each) => each !== file))}>
              <FileLink {...file} />
            </Removable>
          ))}
          <UploadButton onUploaded={(file) => setFiles([...files, file])} />
          <Rows at="/links" noun={t("link")} blank="">
            {(at) => <TextField at={at} label={t("link")} hideLabel placeholder="https://" />}
          </Rows>
        </Section>
        <div className="activity-buttons">
          <Button type="submit" variant="primary" busy={save.busy}>
            {t(stored ? "save" : "book")}
          </Button>
        </div>
      </Form>
      <LeaveGuard active={plan !== initial || files.length !== (stored?.files.length ?? 0)} />
    </FormContext.Provider>
  );
}

function Removable({ name, onRemove, children }: { name: string; onRemove: () => void; children: ReactNode }) {
  return (
    <div className="activity-removable row">
      {children}
      <IconButton icon={removeIcon} label={t("remove", { name })} onClick={onRemove} />
    </div>
  );
}
