import { useState } from "react";
import {
  BarChart,
  Button,
  type ChartProps,
  type Column,
  LineChart,
  numberColumn,
  ReportColumns,
  Section,
  type Series,
  Table,
  unitFormats,
} from "../../../../shared/ui";
import { sum } from "../quarters";
import { type Bucket, describePeriod, type Slots, type Summary, type View } from "./periods";
import { t } from "./texts";

type Row = Bucket & Summary;

const requiredLabel = (view: View) => t(view === "all" ? "peakRequired" : "required");

interface ChartsProps {
  rows: readonly Row[];
  view: View;
  clock: readonly string[];
  isOneGroup: boolean;
  /** Starts a manual change. Absent if the user may not make one. */
  onChange?: (slots: Slots) => void;
}

export function ForecastCharts(props: ChartsProps) {
  const { rows, view } = props;
  const axis = { categories: rows.map(({ label }) => label), ticks: rows.map(({ tick }) => tick) };
  const required = { id: "required", label: requiredLabel(view), values: rows.map(({ peak }) => peak), color: 2 };
  const handleTime = {
    id: "handleTime",
    label: t("handleTime"),
    values: rows.map((row) => row.handleSeconds),
    color: 1,
  };
  const RequiredChart = view === "week" ? LineChart : BarChart;
  return (
    <>
      <ContactsChart {...props} axis={axis} />
      <ReportColumns>
        <Section title={required.label}>
          <RequiredChart {...axis} label={required.label} series={[required]} height={160} />
        </Section>
        <Section title={handleTime.label}>
          <LineChart {...axis} label={handleTime.label} unit="seconds" series={[handleTime]} height={160} />
        </Section>
      </ReportColumns>
    </>
  );
}

function ContactsChart({
  rows,
  view,
  clock,
  isOneGroup,
  onChange,
  axis,
}: ChartsProps & { axis: { categories: string[]; ticks: string[] } }) {
  const [range, setRange] = useState<Required<ChartProps>["range"]["value"]>();
  const selected = range ? rows.slice(range[0], range[1] + 1) : [];
  const slots = { from: selected[0]?.from ?? 0, to: selected.at(-1)?.to ?? 0 };
  const column = (name: "offered" | "low" | "high") => rows.map((row) => row[name]);
  const series: Series[] = [
    { id: "forecast", label: t("forecast"), values: column("offered"), low: column("low"), high: column("high") },
  ];
  if (rows.some(({ offered, unchanged }) => offered !== unchanged)) {
    series.push({
      id: "unchanged",
      label: t("unchanged"),
      values: rows.map(({ offered, unchanged }) => (offered === unchanged ? null : unchanged)),
      dashed: true,
      color: 5,
    });
  }
  const title = t(view === "all" ? "perDay" : "perQuarter");
  const count = Math.round(sum(selected.map(({ offered }) => offered)));
  return (
    <Section title={title} description={t(isOneGroup && view !== "all" ? "rangeAbout" : "summedRangeAbout")}>
      <LineChart
        {...axis}
        label={title}
        series={series}
        height={260}
        range={onChange && { value: range, onChange: setRange, onEnter: () => onChange(slots) }}
      />
      {onChange && (
        <div className="workforce-forecast-selection row">
          <p className={range ? undefined : "muted"} role="status">
            {range
              ? t("selected", { period: describePeriod(clock[slots.from], clock[slots.to]), count })
              : t("selectHint")}
          </p>
          {range && (
            <Button variant="primary" size="small" onClick={() => onChange(slots)}>
              {t("changeSelection")}
            </Button>
          )}
        </div>
      )}
    </Section>
  );
}

/** The values that the charts show, without the times that have neither contacts nor agents. */
export function ForecastTable({ rows, view }: { rows: readonly Row[]; view: View }) {
  const columns: Column<Row>[] = [
    { header: t("time"), cell: ({ label }) => label, sortBy: ({ from }) => from },
    numberColumn(t("contacts"), ({ offered }) => offered),
    { header: t("range"), cell: ({ low, high }) => t("span", { from: low, to: high }), numeric: true },
    numberColumn(t("handleTime"), ({ handleSeconds }) => handleSeconds, unitFormats.seconds),
    numberColumn(requiredLabel(view), ({ peak }) => peak),
  ];
  const busy = rows.filter(({ offered, peak }) => offered + peak > 0).map((row) => ({ ...row, id: String(row.from) }));
  if (busy.length === 0) return <p className="muted">{t("noContacts")}</p>;
  return (
    <div className="workforce-forecast-table">
      <Table label={t("forecast")} columns={columns} rows={busy} scrolls />
    </div>
  );
}
