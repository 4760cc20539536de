import { type ReactNode, useState } from "react";
import { type BoundProps, type Listed, nameOf, useValue } from "../../../shared/editing";
import { Checkbox, Field, FieldGroup, Input, Select, Switch, TextArea } from "../../../shared/ui";
import { unitsOf } from "./durations";
import { t } from "./texts";

type Props = Omit<BoundProps, "onChange">;

/** Edits a number of seconds as an amount and a unit. */
export function DurationField({ at, business, ...field }: Props & { business?: boolean }) {
  const { value, error, readOnly, set } = useValue<number>(at);
  const [typed, setTyped] = useState<{ amount: string; size: number; seconds?: number }>();
  const units = unitsOf(business);
  const best = value ? (units.filter(({ size }) => value % size === 0).at(-1)?.size ?? 1) : 3600;
  const stored = { amount: value === undefined ? "" : String(value / best), size: best };
  const { amount, size } = typed && typed.seconds === value ? typed : stored;
  const change = (amount: string, size: number) => {
    const seconds = amount ? Math.round(Number(amount) * size * 1000) / 1000 : undefined;
    setTyped({ amount, size, seconds });
    set(seconds);
  };
  return (
    <Field error={error} {...field}>
      <div className="worktypes-duration">
        <Input
          type="number"
          min={0}
          step="any"
          value={amount}
          readOnly={readOnly}
          onChange={({ target }) => change(target.value, size)}
        />
        <Select
          id={undefined}
          aria-label={t("unitOf", { label: field.label })}
          value={size}
          disabled={readOnly}
          onChange={({ target }) => change(amount, Number(target.value))}
        >
          {units.map((unit) => (
            <option key={unit.name} value={unit.size}>
              {t(`unit.${unit.name}`)}
            </option>
          ))}
        </Select>
      </div>
    </Field>
  );
}

const linesOf = (text: string) => [...new Set(text.split("\n").flatMap((line) => line.trim() || []))];

/** Edits a list of texts, one on each line. */
export function LinesField({ at, ...field }: Props) {
  const { value = [], errorWithin, readOnly, set } = useValue<string[]>(at);
  const [typed, setTyped] = useState("");
  const stored = value.join("\n");
  const change = (text: string) => {
    setTyped(text);
    set(linesOf(text));
  };
  return (
    <Field error={errorWithin} hint={t("onePerLine")} {...field}>
      <TextArea
        value={linesOf(typed).join("\n") === stored ? typed : stored}
        readOnly={readOnly}
        onChange={({ target }) => change(target.value)}
      />
    </Field>
  );
}

/** Edits a list of texts with a checkbox for each of some options. */
export function SubsetField({ at, options, ...field }: Props & { options: Listed[] }) {
  const { value = [], errorWithin, readOnly, set } = useValue<string[]>(at);
  return (
    <FieldGroup error={errorWithin} {...field}>
      <div className="editing-row">
        {[...new Set([...options.map(({ id }) => id), ...value])].map((id) => (
          <Checkbox
            key={id}
            label={nameOf(options, id)}
            checked={value.includes(id)}
            disabled={readOnly}
            onChange={(on) => set(on ? [...value, id] : value.filter((each) => each !== id))}
          />
        ))}
      </div>
    </FieldGroup>
  );
}

/** Adds or removes an optional object, and shows its fields while it exists. */
export function OptionalPart({ at, label, blank = {}, children }: Props & { blank?: object; children: ReactNode }) {
  const { value, readOnly, set } = useValue<object>(at);
  return (
    <>
      <Switch label={label} checked={!!value} disabled={readOnly} onChange={(on) => set(on ? blank : undefined)} />
      {value && children}
    </>
  );
}

interface Alternative {
  member: string;
  label: string;
  initial: number;
  field: ReactNode;
}

/** Chooses which one of two members the object at a pointer has, and shows that member's field. */
export function EitherField({ at, label, options }: Props & { options: [Alternative, Alternative] }) {
  const { value = {}, error, readOnly, set } = useValue<Record<string, unknown>>(at);
  const [chosen, other] = options[1].member in value ? [options[1], options[0]] : options;
  const { [chosen.member]: _, ...rest } = value;
  return (
    <>
      <Field label={label} error={error && t("enterTime")}>
        <Select
          value={chosen.member}
          disabled={readOnly}
          onChange={({ target }) => target.value === other.member && set({ ...rest, [other.member]: other.initial })}
        >
          {options.map((each) => (
            <option key={each.member} value={each.member}>
              {each.label}
            </option>
          ))}
        </Select>
      </Field>
      {chosen.field}
    </>
  );
}
