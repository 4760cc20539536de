import type { IgnoredColumn } from "../../../../shared/api/generated";
import { Banner } from "../../../../shared/ui";
import { t } from "./texts";

const nameOf = ({ heading, position }: IgnoredColumn) =>
  heading ? t("namedColumn", { heading }) : t("unnamedColumn", { position });

/** Names the columns that an import left out, and warns of those that may hold phone numbers. */
export function IgnoredColumns({ columns }: { columns: IgnoredColumn[] }) {
  const doubtful = columns.filter(({ possibleNumbers }) => possibleNumbers > 0);
  const others = columns.filter(({ possibleNumbers }) => possibleNumbers === 0);
  return (
    <>
      {doubtful.map((column) => (
        <Banner key={column.position} tone="warning">
          {t("ignoredNumbers", { column: nameOf(column), count: column.possibleNumbers })}
        </Banner>
      ))}
      {others.length > 0 && <p className="muted">{t("ignoredColumns", { columns: others.map(nameOf).join(", ") })}</p>}
    </>
  );
}
