import searchIcon from "icons/search.svg";
import { useState } from "react";
import { api, readPages, useLoad } from "../../../../shared/api";
import { useDebounced } from "../../../../shared/state";
import { Button, EmptyState, SearchInput, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";
import { DatedMessages } from "./Thread";

/** The messages of a chat that contain a text, newest first. */
export function Search({ chat }: { chat: string }) {
  const [text, setText] = useState("");
  const [pages, setPages] = useState(1);
  const q = useDebounced(text.trim());
  const found = useLoad(
    (signal) =>
      readPages(
        (cursor) => api.get("/team-chats/{id}/messages", { path: { id: chat }, query: { q, cursor }, signal }),
        q ? pages : 0,
      ),
    [chat, q, pages],
    { keepPrevious: true },
  );
  return (
    <>
      <div className="team-search">
        <SearchInput autoFocus label={t("search")} value={text} onChange={({ target }) => setText(target.value)} />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard user must be able to scroll the results */}
      <section className="team-results team-messages" aria-label={t("searchResults")} tabIndex={0}>
        <WhenLoaded result={found.error ? { ...found, data: undefined } : found}>
          {({ items, nextCursor }) => (
            <>
              {q && items.length === 0 && !found.loading && <EmptyState icon={searchIcon} title={t("noResults")} />}
              <DatedMessages chat={chat} messages={items} readOnly />
              {nextCursor && (
                <Button size="small" className="team-older" busy={found.loading} onClick={() => setPages(pages + 1)}>
                  {t("loadOlder")}
                </Button>
              )}
            </>
          )}
        </WhenLoaded>
      </section>
    </>
  );
}
