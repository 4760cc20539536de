import { Button } from "../../ui";
import { t } from "./texts";

interface PagerProps {
  /** The cursors that led to the shown page. */
  cursors: string[];
  next?: string | null;
  onChange: (cursors: string[]) => void;
}

/** Steps through a log that is ordered from new to old. */
export function Pager({ cursors, next, onChange }: PagerProps) {
  if (!next && cursors.length === 0) return null;
  return (
    <div className="row">
      <Button size="small" disabled={cursors.length === 0} onClick={() => onChange(cursors.slice(0, -1))}>
        {t("newer")}
      </Button>
      <Button size="small" disabled={!next} onClick={() => next && onChange([...cursors, next])}>
        {t("older")}
      </Button>
    </div>
  );
}
