import { type ReactNode, useState } from "react";
import { type ListPage, useLoad } from "../api";
import { Button } from "./Button";
import { WhenLoaded } from "./States";
import { t } from "./texts";

interface PagesProps<Item> {
  read: (cursor: string | undefined, signal: AbortSignal) => Promise<ListPage<Item>>;
  empty: ReactNode;
  children: (items: Item[]) => ReactNode;
}

/** One page of a long list at a time. Give it the filters as its `key`, so that new ones lead to the first page. */
export function Pages<Item>({ read, empty, children }: PagesProps<Item>) {
  const [cursors, setCursors] = useState<string[]>([]);
  const page = useLoad((signal) => read(cursors.at(-1), signal), [cursors]);
  const next = page.data?.nextCursor;
  return (
    <>
      <WhenLoaded result={page}>{({ items }) => (items.length > 0 ? children(items) : empty)}</WhenLoaded>
      {(next || cursors.length > 0) && (
        <div className="row">
          <Button disabled={cursors.length === 0} onClick={() => setCursors(cursors.slice(0, -1))}>
            {t("previous")}
          </Button>
          <Button disabled={!next} onClick={() => next && setCursors([...cursors, next])}>
            {t("next")}
          </Button>
        </div>
      )}
    </>
  );
}
