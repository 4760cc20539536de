import { useId } from "react";
import "./Choice.css";

interface ChoiceProps {
  label: string;
  hideLabel?: boolean;
  hint?: string;
  checked: boolean;
  onChange: (checked: boolean) => void;
  disabled?: boolean;
}

export function Checkbox(props: ChoiceProps) {
  return <Choice {...props} />;
}

/** A checkbox for something that is on or off. */
export function Switch(props: ChoiceProps) {
  return <Choice role="switch" {...props} />;
}

function Choice({ label, hideLabel, hint, onChange, ...rest }: ChoiceProps & { role?: "switch" }) {
  const id = useId();
  return (
    <div className="ui-choice">
      <input
        id={id}
        type="checkbox"
        aria-describedby={hint ? `${id}-hint` : undefined}
        onChange={(event) => onChange(event.target.checked)}
        {...rest}
      />
      <label htmlFor={id} className={hideLabel ? "visually-hidden" : undefined}>
        {label}
      </label>
      {hint && <p id={`${id}-hint`}>{hint}</p>}
    </div>
  );
}
