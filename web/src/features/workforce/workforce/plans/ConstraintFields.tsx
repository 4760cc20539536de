import type { ReactNode } from "react";
import { ReferencesField, TextField } from "../../../../shared/editing";
import { weekdayName, weekdays } from "../../../../shared/text";
import { Section } from "../../../../shared/ui";
import { LengthField } from "../configuration/fields";
import { limits } from "./constraints";
import { t } from "./texts";

export function ConstraintFields({ periodWeeks }: { periodWeeks: number }) {
  const days = weekdays.map((id) => ({ id, name: weekdayName(id) }));
  return (
    <>
      <Group group="weekly">
        <ReferencesField at="/requiredDays" label={t("requiredDays")} among={days} />
      </Group>
      <Group group="weekend" description={t("weekendAbout")} />
      <Group group="period" description={t("periodAbout", { count: periodWeeks })} />
      <Group group="general">
        <LengthField at="/paidStepMinutes" label={t("paidStepMinutes")} from={15} to={240} />
      </Group>
    </>
  );
}

function Group({
  group,
  description,
  children,
}: {
  group: keyof typeof limits;
  description?: string;
  children?: ReactNode;
}) {
  return (
    <Section title={t(group)} description={description}>
      <div className="workforce-limits">
        {[...limits[group]].map((field) => (
          <TextField
            key={field}
            at={`/${field}`}
            type="number"
            step={field.includes("Hours") ? 0.25 : 1}
            label={t(field)}
            placeholder={t("noLimit")}
          />
        ))}
        {children}
      </div>
    </Section>
  );
}
