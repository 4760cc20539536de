import removeIcon from "icons/x.svg";
import type { ReactNode } from "react";
import { Button } from "../../../shared/ui";
import { t } from "./texts";

/** A member or a file in a list with the class `team-chips`. */
export function Chip({ name, onRemove, children }: { name: string; onRemove?: () => void; children: ReactNode }) {
  return (
    <li>
      {children}
      <span className="truncate">{name}</span>
      {onRemove && (
        <Button
          size="small"
          variant="ghost"
          icon={removeIcon}
          aria-label={t("remove", { name })}
          data-square
          onClick={onRemove}
        />
      )}
    </li>
  );
}
