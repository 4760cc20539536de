import emptyIcon from "icons/clock-history.svg";
import { api, usePolled, useSession } from "../../../shared/api";
import type { TriggerRun } from "../../../shared/api/generated";
import { useQueryParameter } from "../../../shared/router";
import { useDebounced } from "../../../shared/state";
import { formatDateTime } from "../../../shared/text";
import { type Column, EmptyState, Pager, SearchInput, Select, Table, usePaging, WhenLoaded } from "../../../shared/ui";
import { type Listed, triggers } from "./documents";
import { RunActions } from "./RunActions";
import { RunDialog, RunState } from "./RunDialog";
import { t } from "./texts";

const states = ["pending", "succeeded", "skipped", "dead", "discarded"] as const;
const pageSize = 50;
const typingDelayMs = 300;

interface Filter {
  trigger?: string;
  item?: string;
  state?: TriggerRun["state"];
}

/** The runs of `only` one trigger, or of a choice `among` all. */
export function RunLog({ only, among }: { only?: string; among?: Listed[] }) {
  const [trigger, setTrigger] = useQueryParameter("trigger");
  const [state, setState] = useQueryParameter("state");
  const [item, setItem] = useQueryParameter("item");
  const filter: Filter = {
    trigger: only ?? (trigger || undefined),
    item: useDebounced(item.trim(), typingDelayMs) || undefined,
    state: states.find((each) => each === state),
  };
  return (
    <>
      <div className="triggers-bar">
        <SearchInput label={t("findItem")} value={item} onChange={({ target }) => setItem(target.value)} />
        {among && (
          <Select aria-label={t("trigger")} value={trigger} onChange={({ target }) => setTrigger(target.value)}>
            <option value="">{t("allTriggers")}</option>
            {trigger && !among.some(({ id }) => id === trigger) && <option>{trigger}</option>}
            {among.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </Select>
        )}
        <Select aria-label={t("state")} value={state} onChange={({ target }) => setState(target.value)}>
          <option value="">{t("allStates")}</option>
          {states.map((each) => (
            <option key={each} value={each}>
              {t(`state.${each}`)}
            </option>
          ))}
        </Select>
      </div>
      <Runs key={JSON.stringify(filter)} {...filter} />
    </>
  );
}

function columnsOf(open: (id: string) => void): Column<TriggerRun>[] {
  const item = (run: TriggerRun) => (
    <button type="button" className="ui-table-link triggers-item" onClick={() => open(run.id)}>
      <span className="truncate">{run.itemName || run.item}</span>
      <small className="truncate muted">{run.externalTag}</small>
    </button>
  );
  return [
    { header: t("item"), cell: item },
    { header: t("trigger"), cell: ({ triggerName }) => triggerName, secondary: true },
    { header: t("event"), cell: ({ event }) => t(`event.${event}`), secondary: true },
    { header: t("state"), cell: (run) => <RunState run={run} /> },
    { header: t("result"), cell: ({ result }) => result, secondary: true },
    { header: t("queued"), cell: ({ queuedAt }) => formatDateTime(queuedAt), secondary: true },
  ];
}

function Runs({ state, ...selection }: Filter) {
  const canManage = triggers.canManage(useSession());
  const [opened, setOpened] = useQueryParameter("run");
  const paging = usePaging(JSON.stringify([selection, state]), pageSize);
  const query = { ...selection, state, ...paging.query };
  const page = usePolled((signal) => api.get("/trigger-runs", { query, signal }), [query]);
  const next = page.data?.nextCursor;
  const close = () => {
    setOpened("");
    page.reload();
  };
  return (
    <>
      {canManage && state === "dead" && !!page.data?.items.length && (
        <div className="triggers-bar">
          <RunActions selection={selection} isDead onDone={page.reload} />
        </div>
      )}
      <WhenLoaded result={page}>
        {({ items }) =>
          items.length > 0 ? (
            <Table label={t("runs")} columns={columnsOf(setOpened)} rows={items} scrolls />
          ) : (
            <EmptyState icon={emptyIcon} title={t("noRuns")} description={t("noRunsHint")} />
          )
        }
      </WhenLoaded>
      <Pager paging={paging} next={next} />
      {opened && <RunDialog id={opened} onClose={close} />}
    </>
  );
}
