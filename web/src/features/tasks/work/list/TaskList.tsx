import previousIcon from "icons/chevron-left.svg";
import nextIcon from "icons/chevron-right.svg";
import emptyIcon from "icons/clipboard-check.svg";
import { useState } from "react";
import { usePolled, useSession } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import { type Column, EmptyState, IconButton, Table } from "../../../../shared/ui";
import type { ListQuery } from "../../../../shared/workitem";
import { TakeButton } from "../actions/TakeButton";
import { useDirectory } from "../directory";
import { Polled, pollMs } from "../Polled";
import { supervises, takesWork } from "../rights";
import { t } from "../texts";
import { chosenColumns, tableColumn } from "./columns";
import { defaultSort, readPage, useParameters } from "./parameters";
import { SelectionBar, useItemCheckboxes } from "./Selection";
import { Toolbar } from "./Toolbar";

const pageSize = 50;

export function TaskList() {
  const session = useSession();
  const directory = useDirectory();
  const { parameters, query, change } = useParameters();
  const { page, isCurrent, cursors, setCursors } = usePages(query);
  const { items = [], total, nextCursor } = page.data ?? {};
  const cursor = cursors.at(-1);
  const hasNext = !!nextCursor && nextCursor !== cursor;
  const hasMore = hasNext || !!cursor;
  const [chosen, onSelect] = useListFor<WorkItem>(query);
  // Only a list of one page shows for certain that an item has left it.
  const isWhole = isCurrent && !hasMore;
  const selected = chosen.flatMap((item) => items.find(({ id }) => id === item.id) ?? (isWhole ? [] : item));
  if (selected.length < chosen.length) onSelect(selected);
  const selection = { page: items, selected, onSelect };
  const checkboxes = useItemCheckboxes(selection, !isCurrent);
  const take: Column<WorkItem> = {
    header: t("actions"),
    headerCell: <span className="visually-hidden">{t("actions")}</span>,
    cell: (item) => (
      <TakeButton size="small" aria-label={t("takeNamed", { name: item.name })} target={item} onRefused={page.reload} />
    ),
  };
  const columns = [
    ...(supervises(session) ? [checkboxes] : []),
    ...chosenColumns(parameters.columns).map((id) => tableColumn(id, directory)),
    ...(takesWork(session) ? [take] : []),
  ];
  return (
    <div className="tasks-list" aria-busy={!isCurrent && page.loading}>
      <Toolbar onRefresh={page.reload} />
      <Polled result={page}>
        {() =>
          items.length === 0 ? (
            <NoItems query={query} />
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
        <SelectionBar {...selection} hasMore={hasMore} onChange={page.reload} />
        <Paging total={total} cursors={cursors} next={hasNext ? nextCursor : undefined} onChange={setCursors} />
      </div>
    </div>
  );
}

function NoItems({ query }: { query: ListQuery }) {
  const reason = Object.values({ ...query, sort: "", includeTerminated: "" }).some(Boolean) ? "noMatches" : "noItems";
  return <EmptyState icon={emptyIcon} title={t(reason)} description={t(`${reason}Hint`)} />;
}

interface PagingProps {
  total?: number | null;
  cursors: readonly string[];
  next?: string | null;
  onChange: (cursors: readonly string[]) => void;
}

function Paging({ total, cursors, next, onChange }: PagingProps) {
  return (
    <div className="tasks-end row">
      <span className="muted">
        {typeof total === "number" && `${t("itemCount", { count: total })} · `}
        {t("page", { number: cursors.length + 1 })}
      </span>
      <IconButton
        icon={previousIcon}
        label={t("previousPage")}
        disabled={cursors.length === 0}
        onClick={() => onChange(cursors.slice(0, -1))}
      />
      <IconButton
        icon={nextIcon}
        label={t("nextPage")}
        disabled={!next}
        onClick={() => next && onChange([...cursors, next])}
      />
    </div>
  );
}

/** Polls one page, and steps back from a page that has emptied. Until `isCurrent`, the rows are those of the previous query. */
function usePages(query: ListQuery) {
  const [cursors, setCursors] = useListFor<string>(query);
  const request = { ...query, cursor: cursors.at(-1), limit: pageSize };
  const key = JSON.stringify(request);
  const page = usePolled(async (signal) => ({ ...(await readPage(request, signal)), key }), [key], pollMs, {
    keepPrevious: true,
  });
  const isCurrent = page.data?.key === key;
  if (isCurrent && request.cursor && !page.data?.items.length && !page.data?.nextCursor)
    setCursors(cursors.slice(0, -1));
  return { page, isCurrent, cursors, setCursors };
}

/** Holds a list that is emptied when the query changes. A late update for an earlier query is ignored. */
function useListFor<T>(query: object): [readonly T[], (list: readonly T[]) => void] {
  const key = JSON.stringify(query);
  const [state, setState] = useState<{ key: string; list: readonly T[] }>({ key, list: [] });
  if (state.key !== key) setState({ key, list: [] });
  return [state.key === key ? state.list : [], (list) => setState((last) => (last.key === key ? { key, list } : last))];
}
