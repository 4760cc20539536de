import { Select } from "../../../shared/ui";
import type { Named } from "./directory";

interface NamedSelectProps {
  /** The accessible name, where no `Field` gives one. */
  label?: string;
  /** The text of the empty choice. */
  none: string;
  options: readonly Named[];
  value?: string;
  onChange: (id: string) => void;
}

export function NamedSelect({ label, none, options, value = "", onChange }: NamedSelectProps) {
  return (
    <Select aria-label={label} value={value} onChange={({ target }) => onChange(target.value)}>
      <option value="">{none}</option>
      {value && !options.some(({ id }) => id === value) && <option>{value}</option>}
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </Select>
  );
}
