import { useQueryParameter } from "../../../../shared/router";
import { Select } from "../../../../shared/ui";
import { t } from "./texts";

const periods = [7, 14, 30, 90, 365];

/** Returns the number of days that `PeriodSelect` has put in the URL. */
export function useDays(): number {
  const [given] = useQueryParameter("days");
  return periods.find((days) => String(days) === given) ?? 30;
}

export function PeriodSelect() {
  const [, setDays] = useQueryParameter("days");
  return (
    <div className="activity-select">
      <Select aria-label={t("period")} value={useDays()} onChange={({ target }) => setDays(target.value)}>
        {periods.map((days) => (
          <option key={days} value={days}>
            {t("lastDays", { days })}
          </option>
        ))}
      </Select>
    </div>
  );
}
