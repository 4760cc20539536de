import { useState } from "react";
import { Input, Select } from "../../../shared/ui";
import { type Attribute, parseValue, textOf } from "./model";
import { t } from "./texts";

interface ValueInputProps {
  attribute: Attribute;
  value: unknown;
  /** The default that applies while the control is empty. */
  fallback?: unknown;
  onChange: (value: unknown) => void;
}

/** A control for one value of an attribute. Empty is undefined. */
export function ValueInput({ attribute, value, fallback, onChange }: ValueInputProps) {
  const { type, choices } = attribute;
  const text = textOf(value);
  const placeholder = textOf(fallback) && t("defaultIs", { value: textOf(fallback) });
  const control = {
    value: text,
    onChange: ({ target }: { target: { value: string } }) => onChange(parseValue(target.value, attribute)),
  };
  if (!choices || type === "list") {
    const format = type === "time" || type === "dateTime" || type === "list" ? t(`format.${type}`) : undefined;
    return (
      <Input
        type={type === "date" ? "date" : "text"}
        placeholder={placeholder || format}
        autoComplete="off"
        {...control}
      />
    );
  }
  return (
    <Select {...control}>
      <option value="">{placeholder}</option>
      {text && !choices.some((choice) => choice.value === text) && <option>{text}</option>}
      {choices.map((choice) => (
        <option key={choice.value} value={choice.value}>
          {choice.label ?? choice.value}
        </option>
      ))}
    </Select>
  );
}

/** Edits a list as text with commas. An item that contains a comma is in double quotes. */
export function ListInput({ items, onChange }: { items?: unknown[] | null; onChange: (items: string[]) => void }) {
  const [typed, setTyped] = useState("");
  const stored = items?.length ? textOf(items) : "";
  return (
    <Input
      value={textOf(splitList(typed)) === stored ? typed : stored}
      placeholder={t("format.list")}
      onChange={({ target }) => {
        setTyped(target.value);
        onChange(splitList(target.value));
      }}
    />
  );
}

function splitList(text: string): string[] {
  return [...text.matchAll(/\s*"((?:\\.|[^"\\])*)"|[^,]+/g)]
    .map(([whole = "", quoted]) => quoted?.replace(/\\(.)/g, "$1") ?? whole.trim())
    .filter(Boolean);
}
