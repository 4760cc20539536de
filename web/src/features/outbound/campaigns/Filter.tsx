import type { Listed } from "../../../shared/editing";
import { useQueryParameter } from "../../../shared/router";
import { attemptResults } from "../../../shared/text";
import { Select } from "../../../shared/ui";

interface FilterProps {
  /** The query parameter that holds the choice. */
  name: string;
  label: string;
  /** The choice that filters nothing. */
  all: string;
  options?: readonly Listed[];
}

export function Filter({ name, label, all, options = [] }: FilterProps) {
  const [value, setValue] = useQueryParameter(name);
  return (
    <Select aria-label={label} value={value} onChange={({ target }) => setValue(target.value)}>
      <option value="">{all}</option>
      {value && !options.some(({ id }) => id === value) && <option>{value}</option>}
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
}

export const resultOptions: readonly Listed[] = Object.entries(attemptResults)
  .map(([id, name]) => ({ id, name }))
  .sort((a, b) => a.name.localeCompare(b.name));
