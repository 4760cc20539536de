import searchIcon from "icons/search.svg";
import { api, serverNow, useLoad } from "../../../../shared/api";
import { readLists } from "../../../../shared/editing";
import { navigate, useSearch } from "../../../../shared/router";
import { EmptyState, Page, Pages } from "../../../../shared/ui";
import { requestOf, searchPath, withWords, wordsOf } from "./address";
import { Filters, type Lists, listedKinds } from "./Filters";
import { Hit } from "./Hit";
import { SavedSearches } from "./SavedSearches";
import { t } from "./texts";
import { WordsForm } from "./WordsForm";
import "./search.css";

const open = (query: URLSearchParams | string) => navigate(searchPath + (String(query) && `?${query}`));

export function SearchPage() {
  const search = new URLSearchParams(useSearch());
  const lists = useLoad((signal) => readLists<Lists>(listedKinds, signal), []).data ?? {};
  const words = wordsOf(search);
  const read = (cursor: string | undefined, signal: AbortSignal) =>
    api.post("/quality-interactions/search", { body: { ...requestOf(search, serverNow()), cursor }, signal });
  return (
    <Page title={t("title")} actions={<SavedSearches query={String(search)} onOpen={open} />}>
      <div className="ui-report stack">
        <WordsForm words={words} onSearch={(rows) => open(withWords(search, rows))} />
        <Filters search={search} lists={lists} onChange={open} />
        <Pages
          scope={String(search)}
          read={read}
          empty={<EmptyState icon={searchIcon} title={t("noResults")} description={t("noResultsHint")} />}
        >
          {(hits) => (
            <ul className="quality-hits" aria-label={t("results")}>
              {hits.map((hit) => (
                <Hit key={hit.interaction.id} hit={hit} words={words} lists={lists} />
              ))}
            </ul>
          )}
        </Pages>
      </div>
    </Page>
  );
}
