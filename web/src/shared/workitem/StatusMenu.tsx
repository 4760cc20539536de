import chevronIcon from "icons/chevron-down.svg";
import statusIcon from "icons/circle-half.svg";
import { api, useAction } from "../api";
import type { WorkItem, WorktypeStatus } from "../api/generated";
import { Button, Icon, Menu, MenuItem, StatusDot, toastError, useCommands } from "../ui";
import type { ItemProps } from "./requests";
import { t } from "./texts";

export const statusTones = { open: "neutral", inProgress: "accent", waiting: "warning", closed: "success" } as const;

/** Returns the statuses that the worktype allows after the item's present one. */
export function nextStatuses({ item, worktype }: Pick<ItemProps, "item" | "worktype">): WorktypeStatus[] {
  const statuses = worktype?.statuses ?? [];
  const next = statuses.find(({ name }) => name === item.status)?.next;
  return statuses.filter(({ name }) => name !== item.status && (!next || next.includes(name)));
}

/** An item without a worktype has no status of its own, and is shown as open or closed. */
export const statusOf = ({ status, endedAt }: WorkItem) => status ?? t(endedAt ? "closed" : "open");

export function StatusLabel({ item }: { item: WorkItem }) {
  return (
    <span className="workitem-status">
      <StatusDot tone={statusTones[item.statusCategory ?? (item.endedAt ? "closed" : "open")]} />
      <span className="truncate">{statusOf(item)}</span>
    </span>
  );
}

/** Changes the status. A closed status ends the item, so it is passed to `onComplete` for confirmation. */
export function StatusMenu({ onComplete, ...props }: ItemProps & { onComplete: (status: string) => void }) {
  const { item, canEdit, onChange } = props;
  const statuses = canEdit ? nextStatuses(props) : [];
  const change = useAction(async ({ name: status, category }: WorktypeStatus) =>
    category === "closed"
      ? onComplete(status)
      : api.patch("/workitems/{id}", { path: { id: item.id }, body: { status } }).then(onChange, toastError),
  );
  useCommands(
    statuses.map((status) => ({
      id: `workitem.status.${status.name}`,
      label: t("setStatus", { status: status.name }),
      group: t("workItem"),
      icon: statusIcon,
      run: () => change.run(status),
    })),
  );
  if (statuses.length === 0) return <StatusLabel item={item} />;
  return (
    <Menu
      label={t("status")}
      trigger={(attributes) => (
        <Button aria-label={t("statusIs", { status: statusOf(item) })} busy={change.busy} {...attributes}>
          <StatusLabel item={item} />
          <Icon icon={chevronIcon} size={10} />
        </Button>
      )}
    >
      {statuses.map((status) => (
        <MenuItem
          key={status.name}
          leading={<StatusDot tone={statusTones[status.category ?? "open"]} />}
          onSelect={() => change.run(status)}
        >
          {status.name}
        </MenuItem>
      ))}
    </Menu>
  );
}
