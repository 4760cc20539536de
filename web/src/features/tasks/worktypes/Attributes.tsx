import type { WorktypeAttribute } from "../../../shared/api/generated";
import { FlagField, type Listed, Rows, SelectField, TextField, useValue } from "../../../shared/editing";
import { labelOf } from "../../../shared/text";
import { Section } from "../../../shared/ui";
import { LinesField } from "./fields";
import { t } from "./texts";

const types = (["text", "integer", "number", "boolean", "date", "dateTime", "choice", "url"] as const).map(
  (id) => [id, t(`type.${id}`)] as const,
);
const flags = [
  [true, t("yes")],
  [false, t("no")],
] as const;
const examples: Record<string, string> = { date: "2030-01-31", dateTime: "2030-01-31T12:00Z", url: "https://" };

/** Returns the possible values of a choice or a yes-or-no attribute, with their labels. */
function valuesOf({ type, choices }: Partial<WorktypeAttribute>): (readonly [string | boolean, string])[] | undefined {
  if (type === "boolean") return [...flags];
  return type === "choice" ? (choices ?? []).map((each) => [each, each]) : undefined;
}

/** Returns the attributes of the worktype in the form, for fields that name them. */
export function useAttributes(): (Listed & { values?: Listed[] })[] {
  const { value = [] } = useValue<WorktypeAttribute[]>("/attributes");
  return value
    .filter(({ name }) => name)
    .map((attribute) => ({
      id: attribute.name,
      name: attribute.label ?? labelOf(attribute.name),
      values: valuesOf(attribute)?.map(([id, name]) => ({ id: String(id), name })),
    }));
}

export function Attributes() {
  return (
    <Section title={t("attributes")} description={t("attributesAbout")}>
      <Rows at="/attributes" noun={t("attribute")} blank={{ type: "text" }} ordered divided>
        {(at) => <Attribute at={at} />}
      </Rows>
    </Section>
  );
}

function Attribute({ at }: { at: string }) {
  const { value: attribute = {}, set } = useValue<Partial<WorktypeAttribute>>(at);
  const { name = "", type = "text", default: preset } = attribute;
  const values = valuesOf(attribute);
  // A default that is no longer a choice stays visible, so that it can be cleared.
  if (typeof preset === "string" && !attribute.choices?.includes(preset)) values?.push([preset, preset]);
  const retype = (chosen: string) =>
    set({ ...attribute, type: chosen as typeof type, default: undefined, choices: undefined });
  const presetField = { at: `${at}/default`, label: t("default") };
  return (
    <>
      <TextField at={`${at}/name`} label={t("name")} code />
      <TextField at={`${at}/label`} label={t("label")} placeholder={name && labelOf(name)} />
      <SelectField at={`${at}/type`} label={t("type")} options={types} onChange={retype} />
      {values ? (
        <SelectField {...presetField} options={[[undefined, t("none")], ...values]} />
      ) : (
        <TextField
          {...presetField}
          type={type === "integer" || type === "number" ? "number" : undefined}
          placeholder={examples[type]}
        />
      )}
      <FlagField at={`${at}/required`} label={t("required")} />
      {type === "choice" && <LinesField at={`${at}/choices`} label={t("choices")} />}
    </>
  );
}
