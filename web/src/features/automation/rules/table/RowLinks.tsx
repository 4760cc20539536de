import { Button } from "../../../../shared/ui";
import { t } from "../texts";

const maxLinks = 20;

/** Buttons that go to rows, which are counted from 0. */
export function RowLinks({ rows, showRow }: { rows: readonly number[]; showRow: (row: number) => void }) {
  return (
    <>
      {rows.slice(0, maxLinks).map((row) => (
        <Button key={row} size="small" onClick={() => showRow(row)}>
          {t("rowNumber", { number: String(row + 1) })}
        </Button>
      ))}
      {rows.length > maxLinks && <span className="muted">{t("andMore", { remaining: rows.length - maxLinks })}</span>}
    </>
  );
}
