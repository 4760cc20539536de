import type { SelectHTMLAttributes } from "react";
import { formatTime } from "../../../shared/text";
import { Select } from "../../../shared/ui";

const quarterHours = Array.from({ length: 96 }, (_, index) => index * 900_000);

/** Chooses a quarter-hour, as "08:15". `none` names the empty choice. */
export function ClockSelect({ none, ...select }: SelectHTMLAttributes<HTMLSelectElement> & { none?: string }) {
  return (
    <Select {...select}>
      {none && <option value="">{none}</option>}
      {quarterHours.map((time) => (
        <option key={time} value={new Date(time).toISOString().slice(11, 16)}>
          {formatTime(time, "UTC")}
        </option>
      ))}
    </Select>
  );
}
