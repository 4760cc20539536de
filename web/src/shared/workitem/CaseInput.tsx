import { type SyntheticEvent, useState } from "react";
import type { WorktypeAttribute } from "../api/generated";
import { Input, Select, TextArea } from "../ui";
import { displayValue, incomplete, toLocalTime } from "./caseValues";

interface ControlProps {
  value: string;
  readOnly?: boolean;
  onChange: (text: string) => void;
}

/** A longer text gets a text area. */
const lineLength = 60;

/** The control for one attribute of the case data. */
export function CaseInput({ attribute, ...props }: ControlProps & { attribute: WorktypeAttribute }) {
  const { value, readOnly } = props;
  const { type } = attribute;
  // Changing the element while the user types would lose the focus.
  const [isLong, setLong] = useState(type === "text" && value.length > lineLength);
  if (!isLong && value.includes("\n")) setLong(true);
  const control = { value, onChange: ({ target }: { target: { value: string } }) => props.onChange(target.value) };
  if (type === "date" || type === "dateTime") return <TimeInput dateOnly={type === "date"} {...props} />;
  if (type === "choice" || type === "boolean") {
    const choices = type === "boolean" ? ["true", "false"] : (attribute.choices ?? []);
    return (
      <Select disabled={readOnly} {...control}>
        {[...new Set(["", ...choices, value])].map((choice) => (
          <option key={choice} value={choice}>
            {displayValue(choice, attribute)}
          </option>
        ))}
      </Select>
    );
  }
  if (isLong) return <TextArea dir="auto" readOnly={readOnly} {...control} />;
  return (
    <Input type={type === "url" ? "url" : "text"} dir="auto" autoComplete="off" readOnly={readOnly} {...control} />
  );
}

/** Edits a date, or an RFC 3339 time in the user's zone. */
export function TimeInput({ value, dateOnly, readOnly, onChange }: ControlProps & { dateOnly?: boolean }) {
  const report = ({ currentTarget: input }: SyntheticEvent<HTMLInputElement>) => {
    if (input.validity.badInput) onChange(incomplete);
    else onChange(dateOnly || !input.value ? input.value : new Date(input.value).toISOString());
  };
  return (
    <Input
      type={dateOnly ? "date" : "datetime-local"}
      max={dateOnly ? "9999-12-31" : "9999-12-31T00:00"}
      value={value === incomplete ? "" : dateOnly ? value : toLocalTime(value)}
      readOnly={readOnly}
      onChange={report}
      // Going between empty and partly filled in fires no change event.
      onKeyUp={(event) => (!value || value === incomplete) && report(event)}
    />
  );
}
