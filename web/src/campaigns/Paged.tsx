import type { ReactNode } from "react";
import { type ListPage, request, usePolled } from "../api";
import { type SearchParameters, toSearch } from "../router";
import { Pager, usePaging, WhenLoaded } from "../ui";
import { StaleBanner } from "./StaleBanner";

const pauseMs = 3000;

interface PagedProps<Item> {
  path: string;
  /** Filters from the URL. The server names what is wrong with them. */
  filters: SearchParameters;
  empty: ReactNode;
  children: (items: Item[]) => ReactNode;
}

/** One page of a long list, which renews itself. Other filters lead back to the first page. */
export function Paged<Item>({ path, filters, empty, children }: PagedProps<Item>) {
  const paging = usePaging(toSearch(filters));
  const query = { ...filters, ...paging.query };
  const page = usePolled(
    async (signal) => (await request<ListPage<Item>>("GET", path, { query, signal })).data,
    [path, query],
    pauseMs,
  );
  return (
    <>
      <StaleBanner result={page} />
      <WhenLoaded result={page}>{({ items }) => (items.length > 0 ? children(items) : empty)}</WhenLoaded>
      <Pager paging={paging} next={page.data?.nextCursor} />
    </>
  );
}
