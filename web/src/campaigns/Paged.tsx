import { type ReactNode, useState } from "react";
import { type ListPage, request, usePolled } from "../api";
import { type SearchParameters, toSearch } from "../router";
import { Button, WhenLoaded } from "../ui";
import { StaleBanner } from "./StaleBanner";
import { t } from "./texts";

const pageSize = 50;
const pauseMs = 3000;

interface PagedProps<Item> {
  path: string;
  /** Filters from the URL. The server names what is wrong with them. */
  filters: SearchParameters;
  empty: ReactNode;
  children: (items: Item[]) => ReactNode;
}

/** One page of a long list, which renews itself. Other filters lead back to the first page. */
export function Paged<Item>(props: PagedProps<Item>) {
  return <Pages key={toSearch(props.filters)} {...props} />;
}

function Pages<Item>({ path, filters, empty, children }: PagedProps<Item>) {
  const [cursors, setCursors] = useState<string[]>([]);
  const query = { ...filters, limit: pageSize, cursor: cursors.at(-1) };
  const page = usePolled(
    async (signal) => (await request<ListPage<Item>>("GET", path, { query, signal })).data,
    [path, query],
    pauseMs,
  );
  const next = page.data?.nextCursor;
  return (
    <>
      <StaleBanner result={page} />
      <WhenLoaded result={page}>{({ items }) => (items.length > 0 ? children(items) : empty)}</WhenLoaded>
      {(next || cursors.length > 0) && (
        <div className="campaigns-bar">
          <Button size="small" disabled={cursors.length === 0} onClick={() => setCursors(cursors.slice(0, -1))}>
            {t("previous")}
          </Button>
          <Button size="small" disabled={!next} onClick={() => next && setCursors([...cursors, next])}>
            {t("next")}
          </Button>
        </div>
      )}
    </>
  );
}
