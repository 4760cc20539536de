import callbackIcon from "icons/telephone-outbound.svg";
import { useState } from "react";
import { api, errorMessage, readPages, usePolled } from "../../../../shared/api";
import type { Conversation } from "../../../../shared/api/generated";
import { navigate, useQueryParameter } from "../../../../shared/router";
import { Banner, Button, EmptyState, MultiSelect, SearchInput, WhenLoaded } from "../../../../shared/ui";
import { useNames } from "../useNames";
import { CallbackTable, dueTime, noteOf } from "./CallbackTable";
import { t } from "./texts";

const refreshMilliseconds = 10_000;
const rowsPerStep = 50;
/** The cluster lists callbacks by ID, so ordering them by time takes all of them. */
const maxPages = 10;

export function CallbackList() {
  const list = usePolled(
    (signal) => readPages((cursor) => api.get("/callbacks", { query: { limit: 500, cursor }, signal }), maxPages),
    [],
    refreshMilliseconds,
  );
  const all = list.data?.items ?? [];
  const [count, setCount] = useState(rowsPerStep);
  const [text, setText] = useQueryParameter("q");
  const queues = useFilter("queue", all, ({ queue }) => queue);
  const agents = useFilter("agent", all, ({ callback }) => callback?.owner);
  const nameOf = useNames({ queues: queues.ids, agents: agents.ids });
  const rows = all
    .filter((each) => queues.matches(each) && agents.matches(each) && contains(each, text.trim()))
    .sort((a, b) => dueTime(a) - dueTime(b));
  const clear = (
    <Button onClick={() => navigate("/customers/callbacks", { replace: true })}>{t("clearFilters")}</Button>
  );
  return (
    <>
      <div className="customers-filters">
        <SearchInput label={t("search")} value={text} onChange={(event) => setText(event.target.value)} />
        <MultiSelect
          label={t("queue")}
          options={queues.ids.map((id) => ({ id, label: nameOf("queues", id) }))}
          {...queues.control}
        />
        <MultiSelect
          label={t("agent")}
          options={agents.ids.map((id) => ({ id, label: nameOf("agents", id) }))}
          {...agents.control}
        />
      </div>
      <WhenLoaded result={list}>
        {({ nextCursor }) => (
          <>
            {list.error !== undefined && (
              <Banner tone="danger" flush>
                {errorMessage(list.error)}
              </Banner>
            )}
            {nextCursor && (
              <Banner tone="warning" flush>
                {t("cutOff", { count: all.length })}
              </Banner>
            )}
            {all.length === 0 && <EmptyState icon={callbackIcon} title={t("empty")} description={t("emptyHint")} />}
            {all.length > 0 && rows.length === 0 && (
              <EmptyState icon={callbackIcon} title={t("noMatches")} action={clear} />
            )}
            {rows.length > 0 && <CallbackTable rows={rows.slice(0, count)} nameOf={nameOf} onChange={list.reload} />}
            {rows.length > count && (
              <Button className="customers-more" onClick={() => setCount(count + rowsPerStep)}>
                {t("showLater")}
              </Button>
            )}
          </>
        )}
      </WhenLoaded>
    </>
  );
}

function useFilter(name: string, all: Conversation[], idOf: (callback: Conversation) => string | null | undefined) {
  const [parameter, setParameter] = useQueryParameter(name);
  const selected = parameter.split(",").filter(Boolean);
  return {
    ids: [...new Set([...all.flatMap((each) => idOf(each) ?? []), ...selected])].sort(),
    matches: (each: Conversation) => selected.length === 0 || selected.includes(idOf(each) ?? ""),
    control: { selected, onChange: (ids: string[]) => setParameter(ids.join(",")) },
  };
}

function contains(conversation: Conversation, text: string): boolean {
  const digits = text.replace(/\(0\)|[\s()./-]/g, "").replace(/^0+/, "");
  return (
    !!conversation.callback?.number.includes(digits) || noteOf(conversation).toLowerCase().includes(text.toLowerCase())
  );
}
