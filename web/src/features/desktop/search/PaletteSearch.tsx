import searchIcon from "icons/search.svg";
import type { ReactNode } from "react";
import { api, hasStatus, serverNow, useLoad, useSession } from "../../../shared/api";
import { navigate, withSearch } from "../../../shared/router";
import { useDebounced, useStore } from "../../../shared/state";
import { formatRelative } from "../../../shared/text";
import { type Command, paletteQuery, useCommands } from "../../../shared/ui";
import { appearanceOf, pathOf, searchPath, titleOf } from "./found";
import { t } from "./texts";

const shortestText = 2;
const shownResults = 5;

/** Lists the conversations that match the text in the command palette. */
export function PaletteSearch({ children }: { children: ReactNode }) {
  const text = useStore(paletteQuery).trim();
  return (
    <>
      {children}
      {text.length >= shortestText && <Results text={text} />}
    </>
  );
}

function Results({ text }: { text: string }) {
  const session = useSession();
  const settled = useDebounced(text, 250);
  const { data, error } = useLoad(
    (signal) => api.get("/conversation-search", { query: { q: settled, limit: shownResults }, signal }),
    [settled],
  );
  const group = t("conversations");
  // Enter must never open a result of an earlier text.
  const items = (settled === text && data?.items) || [];
  const found = items.map(
    (item): Command => ({
      id: `search.${item.id}`,
      label: titleOf(item),
      description: [formatRelative(item.time, serverNow()), item.snippet?.parts.map((part) => part.text).join("")]
        .filter(Boolean)
        .join(" · "),
      group,
      icon: appearanceOf(item).icon,
      isResult: true,
      run: () => navigate(pathOf(item, session)),
    }),
  );
  const failure = error !== undefined && !hasStatus(error, 400) ? t("searchFailed") : undefined;
  const all: Command = {
    id: "search.all",
    label: t("searchFor", { text }),
    description: failure ?? (data?.isIndexComplete === false ? t("incomplete") : undefined),
    group,
    icon: searchIcon,
    isResult: true,
    run: () => navigate(withSearch(searchPath, { q: text })),
  };
  useCommands([all, ...found]);
  return null;
}
