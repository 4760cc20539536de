import { type ReactNode, useContext } from "react";
import { Banner, FieldGroup, Switch } from "../../ui";
import type { DraftObject } from "./draft";
import { FormContext, type ValueProps } from "./formContext";
import { ListField } from "./ListField";
import { propertiesOf } from "./schema";
import { TextField } from "./TextField";
import "./SchemaFields.css";

type SchemaFieldsProps = Omit<ValueProps<DraftObject>, "label" | "required"> & {
  /** Placed after the first field. */
  extra?: ReactNode;
};

/** One field for each property of an object. */
export function SchemaFields({ schema, pointer, value, onChange, extra }: SchemaFieldsProps) {
  const error = useContext(FormContext).errors[pointer];
  const [first, ...others] = propertiesOf(schema).map(({ name, ...property }) => (
    <ValueField
      key={name}
      pointer={`${pointer}/${name}`}
      value={value[name] ?? ""}
      onChange={(next) => onChange({ ...value, [name]: next })}
      {...property}
    />
  ));
  return (
    <div className="stack" data-invalid={!!error}>
      {error && <Banner tone="danger">{error}</Banner>}
      <div className={pointer === "" ? "admin-settings" : "admin-fields"}>
        {first}
        {extra}
        {others}
      </div>
    </div>
  );
}

/** An item of a list gets its label from the list, so `isItem` leaves the visible label out. */
function ValueField({ isItem, ...props }: ValueProps & { isItem?: boolean }) {
  const { label, schema, required, value, onChange } = props;
  if (typeof value === "string") return <TextField {...props} value={value} hideLabel={isItem} />;
  if (typeof value === "boolean") {
    return <Switch label={label} hint={schema.description} checked={value} onChange={onChange} />;
  }
  if (Array.isArray(value)) {
    return <ListField {...props} value={value} renderItem={(item) => <ValueField isItem {...item} />} />;
  }
  const fields = <SchemaFields {...props} value={value} />;
  if (isItem) return fields;
  return (
    <FieldGroup label={label} hint={schema.description} optional={!required}>
      {fields}
    </FieldGroup>
  );
}
