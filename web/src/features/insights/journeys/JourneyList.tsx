import icon from "icons/funnel.svg";
import plusIcon from "icons/plus-lg.svg";
import { api, useLoad } from "../../../shared/api";
import type { Journey } from "../../../shared/api/generated";
import { useQueryParameter } from "../../../shared/router";
import { type Column, EmptyState, LinkButton, Page, SearchInput, Table, WhenLoaded } from "../../../shared/ui";
import { formatDay, stepName } from "./model";
import { t } from "./texts";

function period({ periodDays, lastDay }: Journey): string {
  const days = periodDays ?? "";
  return lastDay ? t("daysUntil", { days, day: formatDay(lastDay) }) : t("lastDays", { days });
}

const columns: Column<Journey>[] = [
  { header: t("name"), cell: ({ name }) => name },
  { header: t("steps"), cell: ({ nodes }) => nodes.map(stepName).join(", "), wide: true, secondary: true },
  { header: t("period"), cell: period },
  { header: t("owner"), cell: ({ owner }) => owner, secondary: true },
];

export function JourneyList({ canEdit }: { canEdit: boolean }) {
  const [search, setSearch] = useQueryParameter("q");
  // One page holds as many journeys as there can be.
  const journeys = useLoad((signal) => api.get("/journeys", { query: { limit: 500 }, signal }), []);
  const create = canEdit && (
    <LinkButton to="/journeys/~new" variant="primary" icon={plusIcon}>
      {t("new")}
    </LinkButton>
  );
  const list = (items: Journey[]) => {
    if (items.length === 0) {
      return <EmptyState icon={icon} title={t("empty")} description={t(canEdit ? "emptyHint" : "emptyViewOnly")} />;
    }
    const rows = items
      .filter(({ name, owner }) => `${name} ${owner ?? ""}`.toLowerCase().includes(search.toLowerCase()))
      .sort((one, other) => one.name.localeCompare(other.name));
    return (
      <>
        <div className="journeys-content journeys-bar row">
          <SearchInput label={t("search")} value={search} onChange={(event) => setSearch(event.target.value)} />
        </div>
        {rows.length > 0 ? (
          <Table label={t("area")} columns={columns} rows={rows} link={({ id }) => `/journeys/${id}`} />
        ) : (
          <EmptyState icon={icon} title={t("noMatch")} />
        )}
      </>
    );
  };
  return (
    <Page title={t("area")} actions={create}>
      <WhenLoaded result={journeys}>{({ items }) => list(items)}</WhenLoaded>
    </Page>
  );
}
