import { useLayoutEffect, useRef, useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import { useDebounced } from "../../../../shared/state";
import { Badge, ErrorState, PickList, Skeleton } from "../../../../shared/ui";
import { matchesQuery, rankResponses } from "../model/search";
import { t } from "../texts";

interface ResponsePickerProps {
  /** Fills a response's placeholders. */
  fill: (template: string) => string;
  onPick: (text: string) => void;
  /** Called on Escape, with the text that the agent typed. */
  onCancel: (query: string) => void;
  /** Called when the focus moves elsewhere. */
  onDismiss: () => void;
}

/** Searches the standard responses, above the composer. */
export function ResponsePicker({ fill, onPick, onCancel, onDismiss }: ResponsePickerProps) {
  const root = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState("");
  const q = useDebounced(query.trim(), 80);
  const { data, error, reload } = useLoad(
    async (signal) => ({ q, ...(await api.get("/standard-responses", { query: { q, limit: 100 }, signal })) }),
    [q],
    { keepPrevious: true },
  );
  useLayoutEffect(() => root.current?.querySelector("input")?.focus(), []);

  // Until the results for this query arrive, narrow the previous ones, so that Enter never picks a stale row.
  const isCurrent = data?.q === query.trim();
  const found = (data?.items ?? []).filter(
    ({ name, text, shortcut, keywords }) => isCurrent || matchesQuery(query, name, text, shortcut, keywords?.join(" ")),
  );
  const items = rankResponses(found, query).map(({ id, name, text, shortcut }) => ({
    id,
    label: name,
    description: fill(text),
    trailing: shortcut && <Badge>/{shortcut}</Badge>,
  }));
  const pending = error === undefined ? <Skeleton lines={2} /> : <ErrorState error={error} onRetry={reload} />;
  return (
    <div
      ref={root}
      className="response-picker ui-floating"
      role="dialog"
      aria-label={t("standardResponses")}
      tabIndex={-1}
      onKeyDown={({ key }) => key === "Escape" && onCancel(query)}
      onBlur={({ currentTarget, relatedTarget }) => !currentTarget.contains(relatedTarget) && onDismiss()}
    >
      <PickList
        label={t("searchResponses")}
        query={query}
        onQueryChange={setQuery}
        items={items}
        onPick={({ description }) => onPick(description)}
        empty={isCurrent ? t(q ? "noMatchingResponses" : "noResponses") : pending}
      />
    </div>
  );
}
