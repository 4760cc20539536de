import { useState } from "react";
import { Field, Input } from "../../../../shared/ui";

interface NameInputProps {
  label: string;
  hideLabel?: boolean;
  value: string;
  problemOf: (name: string) => string | false | undefined;
  onRename: (name: string) => void;
}

/** A name that changes on Enter or on leaving the field, and only if it is valid. */
export function NameInput({ value, problemOf, onRename, ...field }: NameInputProps) {
  const [typed = value, setTyped] = useState<string>();
  const error = (typed !== value && problemOf(typed)) || undefined;
  const commit = () => {
    if (error) return;
    if (typed !== value) onRename(typed);
    setTyped(undefined);
  };
  return (
    <Field error={error} {...field}>
      <Input
        value={typed}
        spellCheck={false}
        maxLength={200}
        onChange={({ target }) => setTyped(target.value)}
        onBlur={commit}
        onKeyDown={({ key }) => (key === "Enter" ? commit() : key === "Escape" && setTyped(undefined))}
      />
    </Field>
  );
}
