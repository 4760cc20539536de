import "./Pager.css";
import { useState } from "react";
import { Button } from "./Button";
import { t } from "./texts";

/** The position in a list that is read by cursors. Another `scope`, such as a new search, leads back to the first page. */
export function usePaging(scope: string, limit = 50) {
  const [position, setPosition] = useState({ scope, cursors: [] as string[] });
  if (position.scope !== scope) setPosition({ scope, cursors: [] });
  const cursors = position.scope === scope ? position.cursors : [];
  return {
    /** The cursors that led to the shown page. */
    cursors,
    query: { cursor: cursors.at(-1), limit },
    goTo: (next: string[]) => setPosition({ scope, cursors: next }),
  };
}

interface PagerProps {
  paging: ReturnType<typeof usePaging>;
  next?: string | null;
  /** Set while `next` still belongs to another page or search. A reload of the same page does not count. */
  isStale?: boolean;
}

export function Pager({ paging: { cursors, goTo }, next, isStale }: PagerProps) {
  if (!next && cursors.length === 0) return null;
  return (
    <div className="pager row">
      <Button size="small" disabled={cursors.length === 0} onClick={() => goTo(cursors.slice(0, -1))}>
        {t("previous")}
      </Button>
      <span className="muted">{t("page", { number: cursors.length + 1 })}</span>
      <Button size="small" disabled={!next} onClick={() => next && !isStale && goTo([...cursors, next])}>
        {t("next")}
      </Button>
    </div>
  );
}
