import searchIcon from "icons/search.svg";
import { useEffect } from "react";
import { api, defaultTimeZone, serverNow, useLoad } from "../../../shared/api";
import { BulkBar, useBulkSelection } from "../../../shared/bulk";
import { fromSearch, navigate, type SearchParameters, toSearch, useSearch, withSearch } from "../../../shared/router";
import { useDebounced } from "../../../shared/state";
import { EmptyState, Page, Pager, resolvePeriod, SearchInput, usePaging, WhenLoaded } from "../../../shared/ui";
import { searchPath, titleOf } from "./found";
import { IndexNotices } from "./IndexNotices";
import { ResultRow } from "./ResultRow";
import { filterNames, SearchFilters } from "./SearchFilters";
import { t } from "./texts";
import "./Search.css";

const pageSize = 25;
const fieldId = "conversation-search";

export function SearchPage() {
  const values = fromSearch(useSearch());
  const change = (changes: SearchParameters) =>
    navigate(withSearch(searchPath, { ...values, ...changes }), { replace: true });
  useEffect(() => document.getElementById(fieldId)?.focus(), []);
  const q = useDebounced(values.q?.trim(), 250);
  const criteria = toSearch({ q, ...Object.fromEntries(filterNames.map((name) => [name, values[name]])) });
  return (
    <Page title={t("title")}>
      <div className="search-page stack">
        <SearchInput
          id={fieldId}
          label={t("field")}
          value={values.q ?? ""}
          onChange={({ target }) => change({ q: target.value })}
        />
        <SearchFilters values={values} onChange={change} />
        {criteria ? (
          <Results criteria={criteria} />
        ) : (
          <EmptyState icon={searchIcon} title={t("start")} description={t("startHint")} />
        )}
      </div>
    </Page>
  );
}

function Results({ criteria }: { criteria: string }) {
  const paging = usePaging(criteria, pageSize);
  const result = useLoad(
    (signal) => {
      const { period = "", ...query } = fromSearch(criteria);
      const range = resolvePeriod(period, serverNow(), defaultTimeZone());
      return api.get("/conversation-search", { query: { ...query, ...range, ...paging.query }, signal });
    },
    [criteria, paging.query],
    { keepPrevious: true },
  );
  const selection = useBulkSelection(result.data?.items ?? [], titleOf, criteria);
  return (
    <WhenLoaded result={result}>
      {(results) => {
        const { items, nextCursor } = results;
        const count = paging.cursors.length > 0 ? "countOfPage" : nextCursor ? "countOfMore" : "count";
        return (
          <>
            <IndexNotices results={results} />
            <div className="search-count row muted">
              {items.length > 0 && selection.checkboxes?.headerCell}
              <div role="status">
                {items.length > 0 ? (
                  t(count, { count: items.length })
                ) : (
                  <EmptyState icon={searchIcon} title={t("nothing")} description={t("nothingHint")} />
                )}
              </div>
            </div>
            {items.length > 0 && (
              <ul className="search-results" aria-label={t("results")} aria-busy={result.loading}>
                {items.map((item) => (
                  <ResultRow key={item.id} item={item} checkbox={selection.checkboxes?.cell(item)} />
                ))}
              </ul>
            )}
            <Pager paging={paging} next={nextCursor} isStale={!result.isCurrent} />
            <BulkBar selection={selection} onChange={result.reload} />
          </>
        );
      }}
    </WhenLoaded>
  );
}
