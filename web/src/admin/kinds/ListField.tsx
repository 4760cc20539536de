import downIcon from "icons/arrow-down.svg";
import upIcon from "icons/arrow-up.svg";
import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { type ReactNode, useContext, useRef } from "react";
import { flushSync } from "react-dom";
import { Button, Checkbox, FieldGroup, IconButton } from "../../ui";
import { toggled } from "../lists";
import { t } from "../texts";
import { type Draft, toDraft } from "./draft";
import { FormContext, type ValueProps } from "./formContext";
import { type Option, optionsFor } from "./references";
import { itemsOf, shapeOf } from "./schema";
import "./ListField.css";

type ListProps = ValueProps<Draft[]> & { renderItem: (item: ValueProps) => ReactNode };

/** The field for an array: checkboxes if its items come from a fixed set, otherwise rows to add and remove. */
export function ListField(props: ListProps) {
  const { label, schema, required, pointer, value } = props;
  const { errors, references } = useContext(FormContext);
  const options = optionsFor(itemsOf(schema), references, value.map(String));
  // Checkboxes have no place for the error of a single item.
  const itemError = options && value.map((_, index) => errors[`${pointer}/${index}`]).find(Boolean);
  return (
    <FieldGroup label={label} hint={schema.description} optional={!required} error={errors[pointer] ?? itemError}>
      {options ? <Choices options={options} {...props} /> : <Rows {...props} />}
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

function Rows({ label, schema, pointer, value, onChange, renderItem }: ListProps) {
  const ref = useRef<HTMLDivElement>(null);
  const itemSchema = itemsOf(schema);
  const thing = itemSchema.title ?? label.replace(/s$/, "");
  /** Changes the list and moves the focus into the row at `index`; after the last row comes the Add button. */
  const change = (list: Draft[], index: number) => {
    flushSync(() => onChange(list));
    ref.current?.children[index]?.querySelector<HTMLElement>("input, select, textarea, .admin-add")?.focus();
  };
  const without = (index: number) => value.filter((_, other) => other !== index);

  const rows = value.map((item, index) => {
    const name = t("numbered", { thing, number: index + 1 });
    const itemPointer = `${pointer}/${index}`;
    const content = renderItem({
      label: name,
      schema: itemSchema,
      required: true,
      pointer: itemPointer,
      value: item,
      onChange: (next) => onChange(value.map((each, other) => (other === index ? next : each))),
    });
    const action = (text: "remove" | "moveUp" | "moveDown", icon: string, onClick: () => void) => (
      <IconButton icon={icon} label={t(text, { thing: name.toLowerCase() })} onClick={onClick} />
    );
    const moveTo = (target: number) => () =>
      change([...without(index).slice(0, target), item, ...without(index).slice(target)], target);
    const remove = action("remove", removeIcon, () => change(without(index), index));
    if (shapeOf(itemSchema) !== "object") {
      return (
        <div key={itemPointer} className="admin-row">
          {content}
          {remove}
        </div>
      );
    }
    return (
      <fieldset key={itemPointer} className="admin-card" aria-label={name}>
        <div className="admin-card-header">
          <strong>{name}</strong>
          {index > 0 && action("moveUp", upIcon, moveTo(index - 1))}
          {index < value.length - 1 && action("moveDown", downIcon, moveTo(index + 1))}
          {remove}
        </div>
        {content}
      </fieldset>
    );
  });
  return (
    <div ref={ref} className="admin-rows">
      {rows}
      <div>
        <Button
          className="admin-add"
          size="small"
          icon={plusIcon}
          disabled={value.length >= (schema.maxItems ?? Number.POSITIVE_INFINITY)}
          onClick={() => change([...value, toDraft(itemSchema)], value.length)}
        >
          {t("add", { thing: thing.toLowerCase() })}
        </Button>
      </div>
    </div>
  );
}
