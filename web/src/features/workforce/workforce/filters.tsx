import previousIcon from "icons/chevron-left.svg";
import nextIcon from "icons/chevron-right.svg";
import type { ReactNode } from "react";
import type { Listed } from "../../../shared/editing";
import { IconButton, Select } from "../../../shared/ui";
import { Options } from "./Options";
import { t } from "./texts";

interface ChooserProps {
  label: string;
  /** Names the empty choice. It is offered only for several items. */
  all?: string;
  items: readonly Listed[];
  value: string;
  onChange: (id: string) => void;
}

export function Chooser({ label, all, items, value, onChange }: ChooserProps) {
  return (
    <Select aria-label={label} value={value} onChange={({ target }) => onChange(target.value)}>
      {all && items.length > 1 && <option value="">{all}</option>}
      <Options options={items} />
    </Select>
  );
}

export function GroupChooser(props: Omit<ChooserProps, "label" | "all">) {
  return <Chooser label={t("planningGroup")} all={t("allGroups")} {...props} />;
}

/** Buttons for the previous and the next period, around its chooser. One without an action is disabled. */
export function Stepper({
  onPrevious,
  onNext,
  children,
}: {
  onPrevious?: () => void;
  onNext?: () => void;
  children: ReactNode;
}) {
  return (
    <div className="row">
      <IconButton icon={previousIcon} label={t("previous")} disabled={!onPrevious} onClick={onPrevious} />
      {children}
      <IconButton icon={nextIcon} label={t("next")} disabled={!onNext} onClick={onNext} />
    </div>
  );
}
