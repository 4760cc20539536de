import downIcon from "icons/arrow-down.svg";
import upIcon from "icons/arrow-up.svg";
import openIcon from "icons/chevron-down.svg";
import closedIcon from "icons/chevron-right.svg";
import plusIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { type ReactNode, useContext, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { Button, Icon, IconButton } from "../../../../shared/ui";
import { t } from "../texts";
import { applies, type Draft, type DraftObject, toDraft } from "./draft";
import { FormContext, type ValueProps } from "./formContext";
import { optionsFor, type References } from "./references";
import { itemsOf, labelOf, propertiesOf, type Schema, shapeOf } from "./schema";
import "./Rows.css";

export type ListProps = ValueProps<Draft[]> & { renderItem: (item: ValueProps) => ReactNode };

/** The items of an array, to add and remove. Objects are cards that can be reordered; one is open at a time. */
export function Rows({ label, schema, pointer, value, onChange, renderItem }: ListProps) {
  const ref = useRef<HTMLDivElement>(null);
  const { errors, readOnly, references } = useContext(FormContext);
  const invalid = Object.keys(errors);
  const [openIndex, setOpenIndex] = useState(value.length === 1 ? 0 : undefined);
  const itemSchema = itemsOf(schema);
  const thing = itemSchema.title ?? label.replace(/(?<=lias|ss)es$|s$/, "");

  /** Changes the list and moves the focus into the row at `index`; after the last row comes the Add button. */
  const change = (list: Draft[], index: number, open: boolean) => {
    flushSync(() => {
      onChange(list);
      setOpenIndex(open ? index : undefined);
    });
    const row = ref.current?.children[index];
    (row?.querySelector<HTMLElement>("input, select, textarea") ?? row?.querySelector("button"))?.focus();
  };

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
    const others = value.filter((_, other) => other !== index);
    const action = (text: "remove" | "moveUp" | "moveDown", icon: string, onClick: () => void) => (
      <IconButton icon={icon} label={t(text, { thing: name.toLowerCase() })} onClick={onClick} />
    );
    const moveTo = (target: number) => () =>
      change([...others.slice(0, target), item, ...others.slice(target)], target, index === openIndex);
    const remove = action("remove", removeIcon, () => change(others, index, false));
    if (shapeOf(itemSchema) !== "object") {
      return (
        <div key={itemPointer} className="admin-row">
          {content}
          {remove}
        </div>
      );
    }
    const isOpen = readOnly || index === openIndex || invalid.some((each) => `${each}/`.startsWith(`${itemPointer}/`));
    return (
      <fieldset key={itemPointer} className="admin-card" aria-label={name}>
        <div className="admin-card-header">
          <button
            type="button"
            className="row"
            aria-expanded={isOpen}
            onClick={() => setOpenIndex(isOpen ? undefined : index)}
          >
            <Icon icon={isOpen ? openIcon : closedIcon} size={11} />
            <strong>{name}</strong>
            <span className="truncate muted">{summary(itemSchema, item as DraftObject, references)}</span>
          </button>
          {index > 0 && action("moveUp", upIcon, moveTo(index - 1))}
          {index < value.length - 1 && action("moveDown", downIcon, moveTo(index + 1))}
          {remove}
        </div>
        {isOpen && content}
      </fieldset>
    );
  });
  return (
    <div ref={ref} className="admin-rows">
      {rows}
      <div>
        <Button
          size="small"
          icon={plusIcon}
          disabled={value.length >= (schema.maxItems ?? Number.POSITIVE_INFINITY)}
          onClick={() => change([...value, toDraft(itemSchema)], value.length, true)}
        >
          {t("add", { thing: thing.toLowerCase() })}
        </Button>
      </div>
    </div>
  );
}

/** Returns the text that best identifies an item while its card is closed. */
function summary(schema: Schema, item: DraftObject, references: References): string | undefined {
  const shown = (name: string) => {
    const field = schema.properties?.[name] ?? {};
    const values = applies(field, item) ? [item[name] ?? []].flat().map(String) : [];
    const options = optionsFor(field.items ? itemsOf(field) : field, references, values);
    return values.map((value) => options?.find((option) => option.value === value)?.label ?? value).join(", ");
  };
  if (schema.summary) return schema.summary(item, shown);
  const isText = (value: unknown): value is string => !!value && typeof value === "string";
  const first = propertiesOf(schema).find(({ name }) => isText(item[name]));
  const text = String(first && item[first.name]);
  const labelled = first && `${first.label}: ${first.schema.enum ? labelOf(first.schema, text) : text}`;
  return [item.label, item.name, labelled].find(isText);
}
