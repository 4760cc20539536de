import type { FlowTotals } from "../../../../shared/api/generated";
import { type Column, numberColumn, percentColumn, Table, unitFormats } from "../../../../shared/ui";
import { t } from "../texts";
import { endings, shareOf } from "./figures";

interface Row {
  id: string;
  name: string;
  totals?: FlowTotals;
}

const columns: Column<Row>[] = [
  { header: t("name"), cell: ({ name }) => name, sortBy: ({ name }) => name },
  numberColumn(t("runs"), ({ totals }) => totals?.runs ?? 0),
  ...endings.map((ending) => ({
    ...percentColumn<Row>(t(`run.${ending}`), ({ totals }) => totals && shareOf(totals, ending)),
    hint: t(`run.${ending}.hint`),
  })),
  numberColumn(t("averageTime"), ({ totals }) => totals?.averageSeconds, unitFormats.seconds),
];

/** Compares flows, or the versions of one flow. */
export function TotalsTable(props: {
  label: string;
  rows: readonly Row[];
  sort?: string;
  link?: (row: Row) => string;
}) {
  return <Table columns={columns} scrolls {...props} />;
}
