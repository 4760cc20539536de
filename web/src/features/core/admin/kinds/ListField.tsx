import { useContext } from "react";
import { Checkbox, FieldGroup } from "../../../../shared/ui";
import { toggled } from "../lists";
import { t } from "../texts";
import { Chips } from "./Chips";
import { FormContext } from "./formContext";
import { ReferenceTable } from "./ReferenceTable";
import { type ListProps, Rows } from "./Rows";
import { type Option, optionsFor } from "./references";
import { itemsOf } from "./schema";

/** The field for an array: checkboxes if its items come from a fixed set, otherwise rows to add and remove. */
export function ListField(props: ListProps) {
  const { label, schema, required, pointer, value } = props;
  const { errors, references } = useContext(FormContext);
  const options =
    schema["x-widget"] === "rows" ? undefined : optionsFor(itemsOf(schema), references, value.map(String));
  // Checkboxes have no place for the error of a single item.
  const itemError = options && value.map((_, index) => errors[`${pointer}/${index}`]).find(Boolean);
  const isTable = schema["x-widget"] === "table";
  const Options = schema["x-widget"] === "chips" ? Chips : Choices;
  const List = isTable ? ReferenceTable : Rows;
  return (
    <FieldGroup
      label={label}
      hint={schema.description}
      optional={!required && !schema.when && !schema.default}
      error={errors[pointer] ?? itemError}
    >
      {options ? <Options options={options} {...props} /> : <List {...props} />}
    </FieldGroup>
  );
}

function Choices({ options, value, onChange }: ListProps & { options: Option[] }) {
  if (options.length === 0) return <p className="muted">{t("nothingToChoose")}</p>;
  return (
    <div className="admin-choices">
      {options.map((option) => (
        <Checkbox
          key={option.value}
          label={option.label}
          checked={value.includes(option.value)}
          onChange={(checked) => onChange(toggled(value, option.value, checked))}
        />
      ))}
    </div>
  );
}
