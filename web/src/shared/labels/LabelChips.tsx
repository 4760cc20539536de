import removeIcon from "icons/x.svg";
import type { ConversationLabel } from "../api/generated";
import { Icon } from "../ui";
import { t } from "./texts";
import "./Labels.css";

interface LabelChipsProps {
  labels: readonly ConversationLabel[];
  /** Gives each label a button that removes it. */
  onRemove?: (label: ConversationLabel) => void;
}

export function LabelChips({ labels, onRemove }: LabelChipsProps) {
  if (labels.length === 0) return null;
  return (
    <ul className="label-chips" aria-label={t("labels")}>
      {labels.map((label) => (
        <li key={label.id}>
          <LabelDot color={label.color} />
          <span className="truncate">{label.name}</span>
          {onRemove && (
            <button type="button" aria-label={t("remove", { name: label.name })} onClick={() => onRemove(label)}>
              <Icon icon={removeIcon} />
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Only the dot has the label's colour, so that any choice leaves the name readable. */
export function LabelDot({ color }: { color: string }) {
  return <span className="label-dot" style={{ background: color }} />;
}
