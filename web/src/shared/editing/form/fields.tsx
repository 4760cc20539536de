import upIcon from "icons/arrow-up.svg";
import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { type ChangeEvent, type ReactNode, useId } from "react";
import { Button, Checkbox, Field, IconButton, Input, Select, TextArea, TimeZoneSelect } from "../../ui";
import { t } from "../texts";
import { useValue } from "./context";

export interface BoundProps {
  /** The value's JSON pointer. */
  at: string;
  label: string;
  hideLabel?: boolean;
  hint?: string;
  optional?: boolean;
  /** Called after a change, to update the values that depend on this one. */
  onChange?: (text: string) => void;
}

interface TextProps extends BoundProps {
  type?: "number" | "password" | "date" | "time";
  code?: boolean;
  /** Makes it a text area, which grows with its content. */
  multiline?: boolean;
  placeholder?: string;
  /** The step of a number. */
  step?: number;
  /** Values to offer while the user types. Others are allowed too. */
  suggestions?: readonly string[];
}

export function TextField(props: TextProps) {
  const { at, type, code, multiline, placeholder, step, suggestions, onChange, ...field } = props;
  const list = useId();
  const { value = "", error, readOnly, set } = useValue<string | number>(at);
  const control = {
    value,
    readOnly,
    placeholder: placeholder ?? (field.hideLabel ? field.label : undefined),
    className: code ? "editing-code" : "",
    spellCheck: !code,
    autoComplete: type === "password" ? "new-password" : "off",
    onChange: ({ target: { value: text } }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      set(type === "number" && text ? Number(text) : text || undefined);
      onChange?.(text);
    },
  };
  return (
    <Field error={error} {...field}>
      {multiline ? (
        <TextArea {...control} />
      ) : (
        <Input type={type} step={step} list={suggestions && list} {...control} />
      )}
      {suggestions && (
        <datalist id={list}>
          {suggestions.map((each) => (
            <option key={each} value={each} />
          ))}
        </datalist>
      )}
    </Field>
  );
}

type Option = readonly [value: string | boolean | undefined, label: string];

interface SelectProps extends BoundProps {
  options: readonly Option[];
  /** Replaces the server's message about an empty text. */
  missing?: string;
}

/** An absent value shows the first option. */
export function SelectField({ at, options, missing, onChange, ...field }: SelectProps) {
  const { value = options[0]?.[0], error, readOnly, set } = useValue<Option[0]>(at);
  const choose = ({ target }: ChangeEvent<HTMLSelectElement>) => {
    set(options[target.selectedIndex]?.[0]);
    onChange?.(target.value);
  };
  return (
    <Field error={error && value === "" ? (missing ?? error) : error} {...field}>
      <Select value={String(value ?? "")} disabled={readOnly} onChange={choose}>
        {options.map(([each = "", label]) => (
          <option key={String(each)} value={String(each)}>
            {label}
          </option>
        ))}
      </Select>
    </Field>
  );
}

export function FlagField({ at, ...choice }: Pick<BoundProps, "at" | "label" | "hint">) {
  const { value = false, readOnly, set } = useValue<boolean>(at);
  return <Checkbox checked={value} disabled={readOnly} onChange={set} {...choice} />;
}

export function TimeZoneField({ at, ...field }: Omit<BoundProps, "onChange">) {
  const { value = "UTC", error, readOnly, set } = useValue<string>(at);
  if (readOnly) return <TextField at={at} {...field} />;
  return (
    <Field error={error} {...field}>
      <TimeZoneSelect value={value} onChange={set} />
    </Field>
  );
}

/** A moment, typed in the browser's time zone. */
export function MomentField({ at, ...field }: Omit<BoundProps, "onChange">) {
  const { value, error, readOnly, set } = useValue<string>(at);
  const time = value ? new Date(value) : undefined;
  const local = time && new Date(time.getTime() - 60_000 * time.getTimezoneOffset()).toISOString().slice(0, 16);
  return (
    <Field error={error} {...field}>
      <Input
        type="datetime-local"
        max="9999-12-31T23:59"
        value={local ?? ""}
        readOnly={readOnly}
        onChange={({ target }) => set(target.value ? new Date(target.value).toISOString() : undefined)}
      />
    </Field>
  );
}

interface RowsProps<Row> {
  at: string;
  /** The name of one row, such as "Header". */
  noun: string;
  /** Lets rows be moved. */
  ordered?: boolean;
  /** Draws a rule between rows, for those that take several lines. */
  divided?: boolean;
  title?: string;
  blank?: Row;
  /** Stores the rows after a removal, for a list whose rows refer to each other. */
  onRemove?: (remaining: Row[]) => void;
  /** Draws the fields of the row at a pointer. */
  children: (at: string) => ReactNode;
}

export function Rows<Row = object>(props: RowsProps<Row>) {
  const { at, noun, ordered, divided, title, blank = {} as Row, onRemove, children } = props;
  const { value: rows = [], error, readOnly, set } = useValue<Row[]>(at);
  if (readOnly && rows.length === 0) return null;
  return (
    <div className="editing-rows" data-divided={divided}>
      {title && <h3>{title}</h3>}
      {rows.map((row, index) => {
        const label = t("row", { noun, number: index + 1 });
        const others = rows.filter((_, other) => other !== index);
        const moveUp = () => set([...others.slice(0, index - 1), row, ...others.slice(index - 1)]);
        return (
          <fieldset key={label} aria-label={label}>
            <div className="editing-row">{children(`${at}/${index}`)}</div>
            {ordered && !readOnly && (
              <IconButton icon={upIcon} label={t("moveUp", { label })} disabled={index === 0} onClick={moveUp} />
            )}
            {!readOnly && (
              <IconButton icon={removeIcon} label={t("remove", { label })} onClick={() => (onRemove ?? set)(others)} />
            )}
          </fieldset>
        );
      })}
      {error && <p className="ui-field-error">{error}</p>}
      {!readOnly && (
        <Button size="small" icon={addIcon} onClick={() => set([...rows, blank])}>
          {t("addRow", { noun: noun.toLowerCase() })}
        </Button>
      )}
    </div>
  );
}
