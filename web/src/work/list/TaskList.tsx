import previousIcon from "icons/chevron-left.svg";
import nextIcon from "icons/chevron-right.svg";
import emptyIcon from "icons/clipboard-check.svg";
import { useState } from "react";
import { usePolled, useSession } from "../../api";
import type { WorkItem } from "../../api/generated";
import { type Column, EmptyState, IconButton, Table } from "../../ui";
import { TakeButton } from "../actions/TakeButton";
import { useDirectory } from "../directory";
import { Polled, pollMs } from "../Polled";
import { supervises, takesWork } from "../rights";
import { t } from "../texts";
import { chosenColumns, tableColumn } from "./columns";
import { defaultSort, readPage, useParameters } from "./parameters";
import { SelectionBar, selectionColumn } from "./Selection";
import { Toolbar } from "./Toolbar";

const pageSize = 50;

export function TaskList() {
  const session = useSession();
  const directory = useDirectory();
  const { parameters, query, change } = useParameters();
  const [cursors, setCursors] = useListFor<string>(query);
  const [selected, setSelected] = useListFor<WorkItem>(query);
  const cursor = cursors.at(-1);
  const page = usePolled((signal) => readPage({ ...query, cursor, limit: pageSize }, signal), [query, cursor], pollMs, {
    keepPrevious: true,
  });
  const { items = [], total, nextCursor } = page.data ?? {};
  const take: Column<WorkItem> = {
    header: t("actions"),
    headerCell: <span className="visually-hidden">{t("actions")}</span>,
    cell: (item) => (
      <TakeButton size="small" aria-label={t("takeNamed", { name: item.name })} target={item} onRefused={page.reload} />
    ),
  };
  const columns = [
    ...(supervises(session) ? [selectionColumn(items, selected, setSelected)] : []),
    ...chosenColumns(parameters.columns).map((id) => tableColumn(id, directory)),
    ...(takesWork(session) ? [take] : []),
  ];
  const isFiltered = Object.values({ ...query, sort: "", includeTerminated: "" }).some(Boolean);
  const hasNext = !!nextCursor && nextCursor !== cursor;
  return (
    <div className="tasks-list">
      <Toolbar onRefresh={page.reload} />
      <Polled result={page}>
        {() =>
          items.length === 0 ? (
            <EmptyState
              icon={emptyIcon}
              title={t(isFiltered ? "noMatches" : "noItems")}
              description={t(isFiltered ? "noMatchesHint" : "noItemsHint")}
            />
          ) : (
            <Table
              key={cursor}
              label={t("workItems")}
              columns={columns}
              rows={items}
              sort={query.sort ?? defaultSort}
              onSort={(sort) => change({ sort })}
              scrolls
            />
          )
        }
      </Polled>
      <div className="tasks-footer row">
        <SelectionBar selected={selected} hasMore={hasNext || !!cursor} onSelect={setSelected} onChange={page.reload} />
        {typeof total === "number" && <span className="muted">{t("itemCount", { count: total })}</span>}
        <span className="tasks-end muted">{t("page", { number: cursors.length + 1 })}</span>
        <IconButton
          icon={previousIcon}
          label={t("previousPage")}
          disabled={!cursor}
          onClick={() => setCursors(cursors.slice(0, -1))}
        />
        <IconButton
          icon={nextIcon}
          label={t("nextPage")}
          disabled={!hasNext}
          onClick={() => nextCursor && setCursors([...cursors, nextCursor])}
        />
      </div>
    </div>
  );
}

/** Holds a list that is emptied when the query changes. */
function useListFor<T>(query: object): [readonly T[], (list: readonly T[]) => void] {
  const key = JSON.stringify(query);
  const [state, setState] = useState<{ key: string; list: readonly T[] }>({ key, list: [] });
  if (state.key !== key) setState({ key, list: [] });
  return [state.list, (list) => setState({ key, list })];
}
