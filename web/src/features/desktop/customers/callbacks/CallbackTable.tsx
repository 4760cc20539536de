import rescheduleIcon from "icons/calendar-event.svg";
import cancelIcon from "icons/x-circle.svg";
import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { Conversation } from "../../../../shared/api/generated";
import { CallbackFields, useCallbackForm } from "../../../../shared/conversation";
import { Link } from "../../../../shared/router";
import { formatDateTime, labelOf, textFields } from "../../../../shared/text";
import { Badge, type Column, ConfirmDialog, FormDialog, IconButton, Table, toast } from "../../../../shared/ui";
import { useRights } from "../rights";
import type { useNames } from "../useNames";
import { t } from "./texts";

export const dueTime = ({ callback, createdAt }: Conversation) => Date.parse(callback?.scheduledAt ?? createdAt);
export const noteOf = ({ attributes }: Conversation) => textFields(attributes).get("note") ?? "";
const numberOf = ({ callback }: Conversation) => callback?.number ?? "";

/** The most customers that the cluster returns at once. */
const batchSize = 50;

async function readCustomerNames(ids: string[], signal: AbortSignal) {
  const names = new Map<string, string | null | undefined>();
  for (let start = 0; start < ids.length; start += batchSize) {
    const query = { ids: ids.slice(start, start + batchSize).join(",") };
    for (const { id, name } of (await api.get("/customer-matches", { query, signal })).items) names.set(id, name);
  }
  return names;
}

interface CallbackTableProps {
  rows: Conversation[];
  nameOf: ReturnType<typeof useNames>;
  onChange: () => void;
}

export function CallbackTable({ rows, nameOf, onChange }: CallbackTableProps) {
  const { canEdit } = useRights();
  const ids = rows.flatMap(({ customerId }) => customerId ?? []);
  const names = useLoad((signal) => readCustomerNames(ids, signal), ids, { keepPrevious: true }).data;
  const columns: Column<Conversation>[] = [
    { header: t("due"), cell: (row) => formatDateTime(dueTime(row)) },
    {
      header: t("customer"),
      cell: ({ customerId: id }) => id && <Link to={`/customers/${id}`}>{names?.get(id) ?? t("openCustomer")}</Link>,
    },
    { header: t("number"), cell: numberOf },
    { header: t("queue"), secondary: true, cell: ({ queue }) => nameOf("queues", queue) },
    {
      header: t("agent"),
      secondary: true,
      cell: ({ callback }) =>
        callback?.owner ? nameOf("agents", callback.owner) : <span className="muted">{t("anyAgent")}</span>,
    },
    { header: t("state"), cell: (row) => <State row={row} /> },
    {
      header: t("note"),
      secondary: true,
      cell: (row) => (
        <div className="customers-note muted truncate" title={noteOf(row)}>
          {noteOf(row)}
        </div>
      ),
    },
  ];
  const [opened, setOpened] = useState<{ Dialog: typeof CancelDialog; row: Conversation }>();
  if (canEdit) {
    columns.push({
      header: t("actions"),
      cell: (row) =>
        ["new", "scheduled", "waiting"].includes(row.state) && (
          <div className="row">
            <IconButton
              icon={rescheduleIcon}
              label={t("reschedule")}
              onClick={() => setOpened({ Dialog: RescheduleDialog, row })}
            />
            <IconButton
              icon={cancelIcon}
              label={t("cancel")}
              onClick={() => setOpened({ Dialog: CancelDialog, row })}
            />
          </div>
        ),
    });
  }
  const close = () => {
    setOpened(undefined);
    onChange();
  };
  return (
    <>
      <Table label={t("title")} columns={columns} rows={rows} scrolls />
      {opened && <opened.Dialog row={opened.row} onClose={close} />}
    </>
  );
}

function State({ row: { state, callback } }: { row: Conversation }) {
  const failed = callback?.attempts.filter(({ outcome }) => outcome !== "connected").length ?? 0;
  return (
    <span className="row">
      <Badge tone={state === "scheduled" ? "neutral" : state === "waiting" ? "warning" : "success"}>
        {labelOf(state)}
      </Badge>
      {failed > 0 && <span className="muted">{t("attempts", { count: failed })}</span>}
    </span>
  );
}

interface DialogProps {
  row: Conversation;
  onClose: () => void;
}

function RescheduleDialog({ row, onClose }: DialogProps) {
  const form = useCallbackForm(numberOf(row), row.callback?.scheduledAt);
  const save = async () => {
    await api.patch("/callbacks/{id}", { path: { id: row.id }, body: form.body() });
    toast(t("rescheduled"));
  };
  return (
    <FormDialog title={t("rescheduleTitle")} submitLabel={t("reschedule")} onSubmit={save} onClose={onClose}>
      {(errors) => <CallbackFields form={form} errors={errors} />}
    </FormDialog>
  );
}

function CancelDialog({ row, onClose }: DialogProps) {
  const cancel = () => api.delete("/callbacks/{id}", { path: { id: row.id } }).then(() => toast(t("cancelled")));
  return (
    <ConfirmDialog
      title={t("cancelTitle")}
      description={t("cancelHint", { number: numberOf(row) })}
      confirmLabel={t("cancelConfirm")}
      danger
      onConfirm={cancel}
      onClose={onClose}
    />
  );
}
