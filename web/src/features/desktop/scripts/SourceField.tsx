import variableIcon from "icons/braces.svg";
import { useRef } from "react";
import { Field, IconButton, Menu, MenuItem, TextArea } from "../../../shared/ui";
import { t } from "./texts";

interface SourceFieldProps {
  label: string;
  hint?: string;
  error?: string;
  optional?: boolean;
  value: string;
  /** Otherwise it is a template. */
  isExpression?: boolean;
  variables: readonly string[];
  onChange: (value: string) => void;
}

/** An expression or template, with a menu that inserts a variable at the cursor. */
export function SourceField({ value, isExpression, variables, onChange, ...field }: SourceFieldProps) {
  const ref = useRef<HTMLTextAreaElement>(null);
  const insert = (variable: string) => {
    const input = ref.current;
    if (!input) return;
    input.setRangeText(isExpression ? variable : `{{${variable}}}`, input.selectionStart, input.selectionEnd, "end");
    onChange(input.value);
    queueMicrotask(() => input.focus());
  };
  const label = t("variables", { label: field.label });
  return (
    <div className="scripts-with-buttons">
      <Field {...field}>
        <TextArea
          ref={ref}
          rows={2}
          value={value}
          data-expression={isExpression}
          spellCheck={!isExpression}
          onChange={({ target }) => onChange(target.value)}
        />
      </Field>
      <Menu label={label} trigger={(attributes) => <IconButton icon={variableIcon} label={label} {...attributes} />}>
        {variables.map((variable) => (
          <MenuItem key={variable} onSelect={() => insert(variable)}>
            {variable}
          </MenuItem>
        ))}
      </Menu>
    </div>
  );
}
