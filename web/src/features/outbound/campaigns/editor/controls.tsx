import type { ContactColumn, ContactList } from "../../../../shared/api/generated";
import { type BoundProps, SelectField, TextField, useValue } from "../../../../shared/editing";
import { Field, Select } from "../../../../shared/ui";
import { t } from "./texts";

export function NumberField(props: BoundProps & { step?: number }) {
  return <TextField type="number" {...props} />;
}

interface ColumnProps extends BoundProps {
  list?: ContactList;
  /** Offers only the columns of this type. */
  type?: ContactColumn["type"];
  none?: string;
}

/** Chooses one of the contact list's columns. */
export function ColumnField({ list, type, none = t("choose"), ...field }: ColumnProps) {
  const { value } = useValue<string>(field.at);
  const fitting = list?.columns.filter((column) => !type || (column.type ?? "text") === type) ?? [];
  const names = new Set([...fitting.map(({ name }) => name), ...(value ? [value] : [])]);
  const options = [...names].map((name) => [name, name] as const);
  return <SelectField {...field} missing={t("chooseColumn")} options={[[undefined, none], ...options]} />;
}

/** Returns a sentence with the names that a template or an expression can use. */
export function columnsHint(list: ContactList | undefined, show = (name: string) => name): string | undefined {
  return list && t("columns", { names: list.columns.map(({ name }) => show(name)).join(", ") });
}

interface AlternativeProps {
  label: string;
  /** Two fields, of which the document may have only one. */
  usual: readonly [at: string, label: string];
  other: readonly [at: string, label: string];
}

/** Chooses which of two fields is set. */
export function AlternativeField({ label, usual, other }: AlternativeProps) {
  const [first, second] = [useValue<string>(usual[0]), useValue<string>(other[0])];
  const choose = (isOther: boolean) => {
    first.set(isOther ? undefined : "");
    second.set(isOther ? "" : undefined);
  };
  return (
    <Field label={label}>
      <Select
        value={typeof second.value === "string" ? other[0] : usual[0]}
        disabled={first.readOnly}
        onChange={({ target }) => choose(target.value === other[0])}
      >
        <option value={usual[0]}>{usual[1]}</option>
        <option value={other[0]}>{other[1]}</option>
      </Select>
    </Field>
  );
}
