import { useState } from "react";
import { api, readPages, useLoad } from "../api";
import { formatDateTime } from "../text";
import { Button, StatusDot, type Tone, WhenLoaded } from "../ui";
import { describeEntry } from "./describeEntry";
import { Panel } from "./Panel";
import type { ItemProps } from "./requests";
import { t } from "./texts";

const pageSize = 50;
const tones: Record<string, Tone> = {
  escalated: "warning",
  atRisk: "warning",
  breached: "danger",
  due: "danger",
  expired: "danger",
  completed: "success",
};

/** The item's changes, newest first. */
export function History({ item, worktype }: Pick<ItemProps, "item" | "worktype">) {
  const [pages, setPages] = useState(1);
  const history = useLoad(
    (signal) =>
      readPages(
        (cursor) =>
          api.get("/workitems/{id}/history", { path: { id: item.id }, query: { cursor, limit: pageSize }, signal }),
        pages,
      ),
    [item, pages],
    { keepPrevious: true },
  );
  return (
    <Panel title={t("history")}>
      {!item.worktype && <p className="muted">{t("noHistory")}</p>}
      <WhenLoaded result={history}>
        {({ items }) => (
          <ol className="workitem-history">
            {items.map((entry, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: entries have no id, and the rows hold no state
              <li key={index}>
                <StatusDot tone={tones[entry.type] ?? "neutral"} />
                <span>
                  {describeEntry(entry, worktype)}{" "}
                  {entry.by && <span className="muted">{authorOf(entry.by, entry.byName)}</span>}
                </span>
                <time dateTime={entry.time}>{formatDateTime(entry.time)}</time>
              </li>
            ))}
          </ol>
        )}
      </WhenLoaded>
      {history.data?.nextCursor && (
        <Button busy={history.loading} onClick={() => setPages(pages + 1)}>
          {t("showEarlier")}
        </Button>
      )}
    </Panel>
  );
}

function authorOf(subject: string, name?: string | null): string {
  const trigger = /^trigger:([^:]+)/.exec(subject)?.[1];
  return trigger ? t("byTrigger", { trigger }) : t("by", { name: name ?? subject.replace(/^apps:/, "") });
}
