import filterIcon from "icons/funnel.svg";
import { useLoad } from "../../../../../shared/api";
import type { ManagementUnit } from "../../../../../shared/api/generated";
import { type Listed, readAll } from "../../../../../shared/editing";
import { fromSearch, useQueryParameter, useSearch } from "../../../../../shared/router";
import { useDebounced } from "../../../../../shared/state";
import { Button, Checkbox, Field, Popover, SearchInput, Select } from "../../../../../shared/ui";
import { Options } from "../../Options";
import { usePlanning } from "../planning";
import { t } from "./texts";

/** Returns the query for the agents that the URL selects. `date` is the day view's. */
export function useAgentFilters(date: string | undefined) {
  const { q, team, serves, warnings, sort } = fromSearch(useSearch());
  return {
    q: useDebounced(q?.trim()) || undefined,
    managementUnit: team,
    group: serves,
    warnings: warnings ? ("true" as const) : undefined,
    byStartOn: sort ? date : undefined,
  };
}

export function AgentFilters({ unit, isDay }: { unit: string; isDay: boolean }) {
  const { groups } = usePlanning().overview;
  const { team, serves } = fromSearch(useSearch());
  const [search, setSearch] = useQueryParameter("q");
  const [warnings, setWarnings] = useQueryParameter("warnings");
  const [sort, setSort] = useQueryParameter("sort");
  const teams = useLoad((signal) => readAll<ManagementUnit>("management-units", signal), []).data ?? [];
  const count = [team, serves, warnings].filter(Boolean).length;
  return (
    <>
      <SearchInput label={t("search")} value={search} onChange={({ target }) => setSearch(target.value)} />
      <Popover
        label={t("filters")}
        trigger={(attributes) => (
          <Button className="ui-multi-select" icon={filterIcon} data-active={count > 0} {...attributes}>
            {count > 0 ? t("someFilters", { count }) : t("filters")}
          </Button>
        )}
      >
        {() => (
          <div className="schedule-panel stack">
            <ListFilter name="team" label={t("team")} items={teams.filter((each) => each.businessUnit === unit)} />
            <ListFilter name="serves" label={t("serves")} items={groups} />
            <Checkbox label={t("onlyWarnings")} checked={!!warnings} onChange={(on) => setWarnings(on ? "true" : "")} />
          </div>
        )}
      </Popover>
      {isDay && (
        <Select aria-label={t("order")} value={sort} onChange={({ target }) => setSort(target.value)}>
          <option value="">{t("byName")}</option>
          <option value="start">{t("byStart")}</option>
        </Select>
      )}
    </>
  );
}

function ListFilter({ name, label, items }: { name: string; label: string; items: readonly Listed[] }) {
  const [value, setValue] = useQueryParameter(name);
  return (
    <Field label={label}>
      <Select value={value} onChange={({ target }) => setValue(target.value)}>
        <option value="">{t("any")}</option>
        <Options options={items} />
      </Select>
    </Field>
  );
}
