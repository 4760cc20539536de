import chevronIcon from "icons/chevron-down.svg";
import binIcon from "icons/inboxes.svg";
import { api, useAction, usePolled } from "../../../../shared/api";
import type { Workbin } from "../../../../shared/api/generated";
import { useStore } from "../../../../shared/state";
import { formatNumber } from "../../../../shared/text";
import { Button, Icon, toastError, useCommands } from "../../../../shared/ui";
import { readWorkbins, takeNext } from "../../../../shared/workitem";
import { openRequested } from "../navigation";
import { shortcuts } from "../shortcuts";
import { useDesktop } from "../state/context";
import { t } from "./texts";

const binsPollMs = 120_000;
const countsPollMs = 10_000;

/** The workbins that have work for the agent. A centre without workbins is never asked for counts. */
export function MyBins() {
  const { data } = usePolled(readWorkbins, [], binsPollMs);
  return data?.length ? <Counts bins={data} /> : null;
}

function Counts({ bins }: { bins: readonly Workbin[] }) {
  const desktop = useDesktop();
  const summary = usePolled(
    (signal) => api.get("/workitems/summary", { query: { groupBy: "workbin" }, signal }),
    [useStore(desktop.work).filter(({ segment, data }) => segment && data.item).length],
    countsPollMs,
    { keepPrevious: true },
  );
  const filled = bins.flatMap(({ id, name }) => {
    const count = summary.data?.groups.workbin?.find((group) => group.id === id)?.takeable;
    return count ? [{ id, name, count, label: t("takeNextFrom", { name }) }] : [];
  });
  const take = useAction((workbin: string) =>
    openRequested(
      desktop,
      t("workItem"),
      takeNext({ workbin }, (id) => desktop.take(id)),
    ).catch(toastError),
  );
  useCommands(
    filled.map(({ id, label }, index) => ({
      id: `desktop.take.${id}`,
      label,
      group: t("myBins"),
      icon: binIcon,
      shortcut: index === 0 ? shortcuts.takeNext : undefined,
      run: () => take.run(id),
    })),
  );
  if (filled.length === 0) return null;
  return (
    <details className="my-queues desktop-bins" open>
      <summary>
        {t("myBins")}
        <Icon icon={chevronIcon} size={10} />
      </summary>
      <ul aria-label={t("myBins")}>
        {filled.map(({ id, name, count, label }) => (
          <li key={id}>
            <span className="truncate">{name}</span>
            <span className="muted">{formatNumber(count)}</span>
            <Button size="small" aria-label={label} busy={take.busy} onClick={() => take.run(id)}>
              {t("takeNext")}
            </Button>
          </li>
        ))}
      </ul>
    </details>
  );
}
