import { formatLength } from "../../../../shared/text";
import { t } from "./texts";

/** The numeric constraints of each group, in the order of the form. */
export const limits = {
  weekly: [
    "minimumWeeklyPaidHours",
    "maximumWeeklyPaidHours",
    "minimumWorkdays",
    "maximumWorkdays",
    "minimumWeeklyRestHours",
  ],
  weekend: ["maximumConsecutiveWeekends", "maximumWeekendsPerPeriod"],
  period: ["minimumPeriodDaysOff", "maximumPeriodDaysOff", "minimumPeriodPaidHours", "maximumPeriodPaidHours"],
  general: ["maximumConsecutiveDays", "minimumHoursBetweenShifts"],
} as const;

const fields = [...Object.values(limits).flat(), "requiredDays" as const];

/** Puts labels in place of the field names in contradictions, and drops one when any of its fields has been edited. */
export function labelErrors(errors: Readonly<Record<string, string>>): Record<string, string> {
  const entries = Object.entries(errors).flatMap(([pointer, message]) => {
    const named = fields.filter((field) => message.includes(field));
    if (named.some((field) => !errors[`/${field}`])) return [];
    const labelled = named.reduce((text, field) => text.replace(field, t("quoted", { label: t(field) })), message);
    // The form shows minutes as hours and minutes.
    return [
      [
        pointer,
        pointer.endsWith("Minute") ? labelled.replace(/\d+/, (count) => formatLength(Number(count))) : labelled,
      ],
    ];
  });
  return Object.fromEntries(entries);
}
