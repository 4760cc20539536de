import { ReferencesField, TextField, useValue } from "../../editing";
import { Field, Input, mediumOf, Section } from "../../ui";
import type { References } from "./model";
import { t } from "./texts";

const media = ["voice", "callback", "chat", "message", "email", "social"].map((id) => ({
  id,
  name: mediumOf(id).label,
}));
const directions = (["inbound", "outbound"] as const).map((id) => ({ id, name: t(id) }));

export function Criteria({ references }: { references: References }) {
  const { queues, agents, groups, "wrap-up-codes": wrapUpCodes } = references;
  const lists = { mediaTypes: media, directions, queues, agents, groups, wrapUpCodes };
  return (
    <Section title={t("criteria")} description={t("criteriaAbout")}>
      <div className="quality-policy-criteria">
        {(Object.keys(lists) as (keyof typeof lists)[]).map((name) => (
          <ReferencesField key={name} at={`/criteria/${name}`} label={t(name)} among={lists[name]} />
        ))}
        <TextField at="/criteria/minimumSeconds" label={t("minimumSeconds")} type="number" />
        <TextField at="/criteria/maximumSeconds" label={t("maximumSeconds")} type="number" />
        <TimeField at="/criteria/from" label={t("from")} />
        <TimeField at="/criteria/to" label={t("to")} />
      </div>
    </Section>
  );
}

/** Edits an RFC 3339 time in the browser's time zone. */
function TimeField({ at, label }: { at: string; label: string }) {
  const { value, error, readOnly, set } = useValue<string>(at);
  const time = value ? new Date(value) : undefined;
  const local = time && new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  return (
    <Field label={label} error={error}>
      <Input
        type="datetime-local"
        max="9999-12-30T23:59"
        value={local ?? ""}
        readOnly={readOnly}
        onChange={({ target }) => set(target.value ? new Date(target.value).toISOString() : undefined)}
      />
    </Field>
  );
}
