import type { Listed } from "../../../shared/editing";
import { fromSearch, type SearchParameters, useQueryParameter, useSearch } from "../../../shared/router";
import { Select } from "../../../shared/ui";
import "./ListFilters.css";

interface Filter {
  /** The query parameter that holds the choice. */
  name: string;
  label: string;
  /** The choice that filters nothing. */
  all: string;
  /** Absent if the user may not read them, which hides the filter. */
  options?: readonly Listed[];
}

export function ListFilters({ filters }: { filters: readonly Filter[] }) {
  return (
    <div className="quality-list-filters row">
      {filters.map((filter) => (
        <ListFilter key={filter.name} {...filter} />
      ))}
    </div>
  );
}

function ListFilter({ name, label, all, options }: Filter) {
  const [value, setValue] = useQueryParameter(name);
  if (!options && !value) return null;
  return (
    <Select aria-label={label} value={value} onChange={({ target }) => setValue(target.value)}>
      <option value="">{all}</option>
      {value && !options?.some(({ id }) => id === value) && <option>{value}</option>}
      {options?.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
}

/** Returns the chosen filters. */
export function useListFilters(names: readonly string[]): SearchParameters {
  const search = fromSearch(useSearch());
  return Object.fromEntries(names.map((name) => [name, search[name] || undefined]));
}
