import editIcon from "icons/pencil.svg";
import { useState } from "react";
import { api, useSession } from "../../../shared/api";
import type { OwnStatus } from "../../../shared/api/generated";
import { describePresence, useUsers } from "../../../shared/directory";
import { Button, Field, FormDialog, Input, Select, StatusDot, useCommands } from "../../../shared/ui";
import { useColleagues } from "./context";
import { t } from "./texts";

type Status = NonNullable<OwnStatus["status"]>;
const statuses: readonly Status[] = ["available", "busy", "inMeeting", "away", "offline"];

/** Shows the presence that colleagues see, and opens the dialog for the user's own status. */
export function OwnStatusButton() {
  const { id } = useSession().user;
  const { own } = useColleagues();
  const [isOpen, setOpen] = useState(false);
  const seen = useUsers([id], own?.data).get(id)?.presence;
  useCommands([
    { id: "colleagues.status", label: t("setStatus"), group: t("area"), icon: editIcon, run: () => setOpen(true) },
  ]);
  if (!own?.data) return null;
  const { label, tone } = describePresence(seen ?? own.data.status ?? "available");
  return (
    <>
      <Button aria-label={t("ownStatus", { status: label })} onClick={() => setOpen(true)}>
        <StatusDot tone={tone} />
        {label}
      </Button>
      {isOpen && <StatusDialog own={own.data} onSaved={own.reload} onClose={() => setOpen(false)} />}
    </>
  );
}

function StatusDialog({ own, onSaved, onClose }: { own: OwnStatus; onSaved: () => void; onClose: () => void }) {
  const isAgent = useSession().clusterRoles.includes("agent");
  const [status, setStatus] = useState(own.status ?? "available");
  const [note, setNote] = useState(own.note ?? "");
  const save = () => api.put("/directory/status", { body: { status, note: note.trim() || undefined } }).then(onSaved);
  return (
    <FormDialog title={t("setStatus")} submitLabel={t("save")} onSubmit={save} onClose={onClose}>
      {(errors) => (
        <>
          <Field label={t("status")} hint={t(isAgent ? "agentStatusHint" : "statusHint")}>
            <Select value={status} onChange={({ target }) => setStatus(target.value as Status)}>
              {statuses.map((each) => (
                <option key={each} value={each}>
                  {describePresence(each).label}
                </option>
              ))}
            </Select>
          </Field>
          <Field label={t("note")} hint={t("noteHint")} error={errors["/note"]} optional>
            <Input value={note} maxLength={100} onChange={({ target }) => setNote(target.value)} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
