import type { Worktype } from "../../../shared/api/generated";
import { type BoundProps, SelectField, useValue } from "../../../shared/editing";
import { fieldLabel } from "../../../shared/workitem";
import { t } from "./texts";

export type Choice = readonly [value: string | undefined, label: string];

const standardFields = `name externalTag description status priority addPriority queue workbin skills links dueDate
  expirationDate slaSeconds businessValue category segment customer.email customer.phone customer.handle
  customer.externalId`.split(/\s+/);

/** An attribute hides the standard field of its name. */
export function fieldChoices(worktype?: Worktype): Choice[] {
  const attributes = worktype?.attributes ?? [];
  return [
    [undefined, t("ignore")],
    ...attributes.map(({ name, label }): Choice => [name, t("attribute", { name: label || fieldLabel(name) })]),
    ...standardFields
      .filter((field) => !attributes.some(({ name }) => name === field))
      .map((field): Choice => [field, fieldLabel(field)]),
  ];
}

export function documentChoices(documents: readonly { id: string; name: string }[]): Choice[] {
  return [[undefined, t("choose")], ...documents.map(({ id, name }): Choice => [id, name])];
}

/** A select that also shows a stored value that is not among its choices. */
export function ChoiceField({ choices, ...field }: BoundProps & { choices: readonly Choice[] }) {
  const { value } = useValue<string>(field.at);
  const isListed = !value || choices.some(([each]) => each === value);
  return <SelectField options={isListed ? choices : [...choices, [value, value]]} {...field} />;
}

export function FailureField({ at }: { at: string }) {
  const options = (["continue", "hold"] as const).map((rule): Choice => [rule, t(rule)]);
  return <SelectField at={`${at}/onFailure`} label={t("onFailure")} options={options} />;
}
