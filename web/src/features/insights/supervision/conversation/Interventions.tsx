import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { Conversation } from "../../../../shared/api/generated";
import { useDebounced } from "../../../../shared/state";
import { Button, Checkbox, Field, Input, rejectFields, SearchInput, Select, WhenLoaded } from "../../../../shared/ui";
import { statusOf } from "../model";
import { t } from "../texts";
import { InterventionDialog } from "./InterventionDialog";

interface DialogProps {
  conversation: Conversation;
  onClose: () => void;
}

const dialogs = { assign: Assign, reprioritise: Reprioritise, move: Move, takeBack: TakeBack };

export const isUnanswered = ({ state }: Conversation) => ["waiting", "alerting", "scheduled"].includes(state);

/** The buttons that suit the interaction's state. An open dialog stays when the state changes, and shows the refusal. */
export function Interventions({ conversation, onChange }: { conversation: Conversation; onChange: () => void }) {
  const [open, setOpen] = useState<keyof typeof dialogs>();
  const OpenDialog = open && dialogs[open];
  const button = (id: keyof typeof dialogs) => (
    <Button key={id} onClick={() => setOpen(id)}>
      {t(id)}
    </Button>
  );
  const close = () => {
    setOpen(undefined);
    onChange();
  };
  return (
    <>
      {isUnanswered(conversation)
        ? [button("assign"), button("reprioritise"), button("move")]
        : conversation.owner && button("takeBack")}
      {OpenDialog && <OpenDialog conversation={conversation} onClose={close} />}
    </>
  );
}

const targetLimit = 500;

/** Returns the targets, and a search field if there are more than one response holds. */
function useTargets(id: string, kind: "agents" | "queues", onSearch?: () => void) {
  const [search, setSearch] = useState<string>();
  const query = { limit: targetLimit, q: useDebounced(search, 150) };
  const targets = useLoad(
    (signal) => api.get("/conversations/{id}/transfer-targets", { path: { id }, query, signal }),
    [id, query],
  );
  const searchField = (search !== undefined || targets.data?.[kind].length === targetLimit) && (
    <>
      <p className="muted">{t("searchTargetsHint", { limit: targetLimit })}</p>
      <SearchInput
        label={t("searchTargets")}
        value={search ?? ""}
        onChange={(event) => {
          setSearch(event.target.value);
          onSearch?.();
        }}
      />
    </>
  );
  return { targets, searchField, isSearching: search !== undefined };
}

function Reprioritise({ conversation: { id, priority }, onClose }: DialogProps) {
  const [text, setText] = useState(String(priority));
  const perform = (reason?: string) => {
    rejectFields({ "/priority": !/^-?\d+$/.test(text) && t("wholeNumber") });
    return api.patch("/conversations/{id}", { path: { id }, body: { priority: Number(text), reason } });
  };
  return (
    <InterventionDialog title={t("reprioritise")} done={t("reprioritised")} perform={perform} onClose={onClose}>
      {(errors) => (
        <Field label={t("priority")} hint={t("priorityHint")} error={errors["/priority"]}>
          <Input type="number" value={text} onChange={(event) => setText(event.target.value)} />
        </Field>
      )}
    </InterventionDialog>
  );
}

function Assign({ conversation: { id }, onClose }: DialogProps) {
  const [agent, setAgent] = useState("");
  const [force, setForce] = useState(false);
  const { targets, searchField, isSearching } = useTargets(id, "agents", () => setAgent(""));
  const online = targets.data?.agents.filter((each) => statusOf(each) !== "offline") ?? [];
  const perform = (reason?: string) => {
    rejectFields({ "/agent": !agent && t("chooseAgent") });
    return api.post("/conversations/{id}/assign", { path: { id }, body: { agent, force, reason } });
  };
  return (
    <InterventionDialog title={t("assign")} done={t("assigned")} perform={perform} onClose={onClose}>
      {(errors) => (
        <>
          {searchField}
          <WhenLoaded result={targets}>
            {() => (
              <Field
                label={t("agent")}
                hint={online.length === 0 && !searchField ? t("noAgentOnline") : undefined}
                error={errors["/agent"]}
              >
                <Select autoFocus={!isSearching} value={agent} onChange={(event) => setAgent(event.target.value)}>
                  <option value="">{t("chooseAgent")}</option>
                  {online.map((each) => (
                    <option key={each.id} value={each.id}>
                      {each.name} · {t(`status.${statusOf(each)}`)}
                    </option>
                  ))}
                </Select>
              </Field>
            )}
          </WhenLoaded>
          <Checkbox label={t("force")} hint={t("forceHint")} checked={force} onChange={setForce} />
        </>
      )}
    </InterventionDialog>
  );
}

function Move({ conversation: { id, queue: present }, onClose }: DialogProps) {
  const [queue, setQueue] = useState(present);
  const perform = (reason?: string) => {
    rejectFields({ "/queue": queue === present && t("chooseOtherQueue") });
    return api.patch("/conversations/{id}", { path: { id }, body: { queue, reason } });
  };
  return (
    <InterventionDialog title={t("move")} done={t("moved")} perform={perform} onClose={onClose}>
      {(errors) => <QueueField conversation={id} value={queue} onChange={setQueue} error={errors["/queue"]} />}
    </InterventionDialog>
  );
}

function TakeBack({ conversation: { id, queue: present }, onClose }: DialogProps) {
  const [queue, setQueue] = useState(present);
  const perform = (reason?: string) =>
    api.post("/conversations/{id}/transfer", { path: { id }, body: { queue, keepAge: true, reason } });
  return (
    <InterventionDialog title={t("takeBack")} done={t("takenBack")} perform={perform} onClose={onClose}>
      {(errors) => (
        <QueueField
          conversation={id}
          value={queue}
          onChange={setQueue}
          hint={t("takeBackHint")}
          error={errors["/queue"]}
        />
      )}
    </InterventionDialog>
  );
}

interface QueueFieldProps {
  conversation: string;
  value: string;
  onChange: (queue: string) => void;
  hint?: string;
  error?: string;
}

function QueueField({ conversation, value, onChange, ...notes }: QueueFieldProps) {
  const { targets, searchField, isSearching } = useTargets(conversation, "queues");
  return (
    <>
      {searchField}
      <WhenLoaded result={targets}>
        {({ queues }) => (
          <Field label={t("queue")} {...notes}>
            <Select autoFocus={!isSearching} value={value} onChange={(event) => onChange(event.target.value)}>
              {!queues.some(({ id }) => id === value) && <option value={value}>{value}</option>}
              {queues.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </Select>
          </Field>
        )}
      </WhenLoaded>
    </>
  );
}
