import suggestionsIcon from "icons/lightbulb.svg";
import { type FormEvent, useState } from "react";
import { errorMessage, useAction } from "../../../../shared/api";
import { Banner, Button, EmptyState, SearchInput } from "../../../../shared/ui";
import { SuggestionCard } from "./SuggestionCard";
import { t } from "./texts";
import type { Assist } from "./useAssist";
import "./Assist.css";

/** The knowledge search and the suggestions, the newest first. */
export function SuggestionPanel({ assist }: { assist: Assist }) {
  const { suggestions, canSearch, error, live } = assist;
  return (
    // In a dialog the panel takes the focus, so that a phone's keyboard does not cover the suggestions.
    <section
      id="conversation-suggestions"
      className="assist"
      aria-label={t("suggestions")}
      tabIndex={-1}
      data-autofocus
    >
      {canSearch && <KnowledgeSearch assist={assist} />}
      {error !== undefined && (
        <Banner
          tone="warning"
          action={
            <Button size="small" onClick={live.reload}>
              {t("tryAgain")}
            </Button>
          }
        >
          {t("stale")}
        </Banner>
      )}
      {suggestions.map((suggestion) => (
        <SuggestionCard key={suggestion.id} suggestion={suggestion} assist={assist} />
      ))}
      {suggestions.length === 0 && <EmptyState icon={suggestionsIcon} title={t("none")} description={t("noneHint")} />}
    </section>
  );
}

/** Searches on Enter and not while the agent types, because every query counts in the knowledge report. */
function KnowledgeSearch({ assist: { live, search } }: { assist: Assist }) {
  const [query, setQuery] = useState(search?.query ?? "");
  const action = useAction(() => live.search(query.trim()));
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (query.trim()) action.run();
  };
  const status = () => {
    if (action.busy) return t("searching");
    if (action.error !== undefined) return errorMessage(action.error);
    if (search?.query !== query.trim()) return undefined;
    return search.found > 0
      ? t("found", { count: search.found, query: search.query })
      : t("notFound", { query: search.query });
  };
  return (
    <form className="assist-search" onSubmit={submit}>
      <SearchInput
        id="knowledge-search"
        label={t("search")}
        enterKeyHint="search"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      <p role="status">{status()}</p>
    </form>
  );
}
