import { type ChangeEvent, useState } from "react";

/** Holds a form's values. `bind("name")` returns the properties that connect a text input to one of them. */
export function useFields<Values extends object>(initial: Values | (() => Values)) {
  const [values, setValues] = useState(initial);
  const set = <Name extends keyof Values>(name: Name, value: Values[Name]) =>
    setValues((last) => ({ ...last, [name]: value }));
  const bind = (name: { [Name in keyof Values]: Values[Name] extends string ? Name : never }[keyof Values]) => ({
    value: String(values[name]),
    onChange: ({ target: { value } }: ChangeEvent<HTMLInputElement>) =>
      setValues((last) => ({ ...last, [name]: value })),
  });
  return { values, set, bind };
}
