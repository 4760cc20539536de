import { useState } from "react";
import type { WorkItem } from "../../../../shared/api/generated";
import { Badge, Button, Dialog, toast, useCommands } from "../../../../shared/ui";
import { t } from "../texts";
import { ActionDialog } from "./ActionDialog";
import { type ActionName, type Outcome, reasonOf } from "./actions";

/** Offers actions on some items, also in the command palette. The caller draws the `dialogs`. */
export function useActions(
  names: readonly ActionName[],
  items: readonly WorkItem[],
  onDone: (refused: WorkItem[]) => void,
) {
  const [open, setOpen] = useState<{ name: ActionName; items: readonly WorkItem[] }>();
  const [outcomes, setOutcomes] = useState<Outcome[]>();
  const commands = (items.length > 0 ? names : []).map((name) => ({
    id: `tasks.${name}`,
    label: t(`action.${name}`),
    group: t("itemCount", { count: items.length }),
    priority: 1,
    run: () => setOpen({ name, items }),
  }));
  useCommands(commands);
  const finish = (all: Outcome[]) => {
    const refused = all.filter(({ error }) => error);
    if (refused.length > 0) setOutcomes([...refused, ...all.filter(({ error }) => !error)]);
    else toast(t("changed", { count: all.length }));
    onDone(refused.map(({ item }) => item));
  };
  const dialogs = open ? (
    <ActionDialog {...open} onDone={finish} onClose={() => setOpen(undefined)} />
  ) : (
    outcomes && <Results outcomes={outcomes} onClose={() => setOutcomes(undefined)} />
  );
  return { commands, dialogs };
}

function Results({ outcomes, onClose }: { outcomes: readonly Outcome[]; onClose: () => void }) {
  const done = outcomes.filter(({ error }) => !error).length;
  return (
    <Dialog
      title={t("partlyChanged", { done, total: outcomes.length })}
      description={t("partlyChangedHint")}
      footer={<Button onClick={onClose}>{t("backToList")}</Button>}
      onClose={onClose}
    >
      <ul className="tasks-results">
        {outcomes.map(({ item, error }) => (
          <li key={item.id}>
            <span className="truncate">{item.name}</span>
            <Badge tone={error ? "danger" : "success"}>{t(error ? "failed" : "done")}</Badge>
            {!!error && <p className="muted">{reasonOf(error)}</p>}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
