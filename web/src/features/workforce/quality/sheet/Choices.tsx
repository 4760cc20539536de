import { useId } from "react";
import "./sheet.css";

interface ChoicesProps {
  labels: readonly string[];
  /** The position of the chosen label. */
  chosen?: number | null;
  /** Absent where the answer cannot be changed. */
  onChoose?: (position: number) => void;
}

/** Radio buttons that look like a row of buttons. The `fieldset` around them names the question. */
export function Choices({ labels, chosen, onChoose }: ChoicesProps) {
  const name = useId();
  return (
    <div className="quality-choices">
      {[...labels.entries()].map(([position, label]) => (
        <label key={position}>
          <input
            type="radio"
            name={name}
            checked={position === chosen}
            disabled={!onChoose}
            onChange={() => onChoose?.(position)}
          />
          {label}
        </label>
      ))}
    </div>
  );
}
