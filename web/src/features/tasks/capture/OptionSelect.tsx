import { Field, Select } from "../../../shared/ui";

interface OptionSelectProps<Value> {
  label: string;
  hideLabel?: boolean;
  options: readonly (readonly [value: Value | undefined, label: string])[];
  value: string | null | undefined;
  onChange: (value: Value | undefined) => void;
}

export function OptionSelect<Value extends string>({ options, value, onChange, ...field }: OptionSelectProps<Value>) {
  return (
    <Field {...field}>
      <Select value={value ?? ""} onChange={({ target }) => onChange(options[target.selectedIndex]?.[0])}>
        {options.map(([each, label]) => (
          <option key={each ?? ""} value={each ?? ""}>
            {label}
          </option>
        ))}
      </Select>
    </Field>
  );
}
