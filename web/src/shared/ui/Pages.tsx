import type { ReactNode } from "react";
import { type ListPage, type Loaded, request, useLoad, usePolled } from "../api";
import { type SearchParameters, toSearch } from "../router";
import { Pager, usePaging } from "./Pager";
import { StaleBanner } from "./StaleBanner";
import { WhenLoaded } from "./States";

interface Content<Item> {
  empty: ReactNode;
  children: (items: Item[]) => ReactNode;
}

interface PagesProps<Item> extends Content<Item> {
  /** The filters. Other ones lead back to the first page. */
  scope: string;
  read: (cursor: string | undefined, signal: AbortSignal) => Promise<ListPage<Item>>;
}

/** One page of a long list at a time. */
export function Pages<Item>({ scope, read, ...content }: PagesProps<Item>) {
  const paging = usePaging(scope);
  const { cursor } = paging.query;
  const page = useLoad((signal) => read(cursor, signal), [scope, cursor]);
  return <CurrentPage page={page} paging={paging} {...content} />;
}

interface PolledPagesProps<Item> extends Content<Item> {
  path: string;
  /** Filters from the URL. The server names what is wrong with them. */
  filters?: SearchParameters;
  pauseMs?: number;
}

/** Like `Pages`, for a list that renews itself. */
export function PolledPages<Item>({ path, filters = {}, pauseMs = 15_000, ...content }: PolledPagesProps<Item>) {
  const paging = usePaging(toSearch(filters));
  const query = { ...filters, ...paging.query };
  const page = usePolled(
    async (signal) => (await request<ListPage<Item>>("GET", path, { query, signal })).data,
    [path, query],
    pauseMs,
  );
  return <CurrentPage page={page} paging={paging} {...content} />;
}

interface CurrentPageProps<Item> extends Content<Item> {
  page: Loaded<ListPage<Item>>;
  paging: ReturnType<typeof usePaging>;
}

function CurrentPage<Item>({ page, paging, empty, children }: CurrentPageProps<Item>) {
  return (
    <>
      <StaleBanner result={page} />
      <WhenLoaded result={page}>{({ items }) => (items.length > 0 ? children(items) : empty)}</WhenLoaded>
      <Pager paging={paging} next={page.data?.nextCursor} />
    </>
  );
}
