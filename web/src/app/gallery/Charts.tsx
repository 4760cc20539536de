import { useState } from "react";
import { formatDuration, formatPercent } from "../../shared/text";
import {
  BarChart,
  FigureTile,
  FigureTiles,
  LineChart,
  localTimeZone,
  MultiSelect,
  PeriodPicker,
  PieChart,
  ProgressBar,
  Section,
  Table,
  TimeZoneSelect,
} from "../../shared/ui";

const hours = ["08:00", "09:00", "10:00", "11:00", "12:00", "13:00", "14:00", "15:00"];
const planned = [91, 86, 78, 82, 88, 84, 90, 93];
const serviceLevels = [
  {
    id: "planned",
    label: "Planned",
    values: planned,
    low: planned.map((value) => value - 7),
    high: planned.map((value) => value + 5),
  },
  { id: "actual", label: "Actual", values: [84, 70, 52, 61, null, 66, 79, 88], dashed: true },
];
const outcomes = [
  { id: "answered", label: "Answered", values: [22, 41, 56, 48, null, 37, 33, 25] },
  { id: "abandoned", label: "Abandoned", values: [1, 4, 11, 7, null, 5, 2, 0] },
];
const queues = [
  { id: "billing", label: "Billing", offered: 64 },
  { id: "returns", label: "Returns", offered: null },
  { id: "sales", label: "Sales", offered: 228 },
];

export function Charts() {
  const [selected, setSelected] = useState(["sales"]);
  const [period, setPeriod] = useState("today");
  const [timeZone, setTimeZone] = useState(localTimeZone);
  return (
    <>
      <Section title="Line chart">
        <LineChart
          label="Service level by hour"
          unit="percent"
          categories={hours}
          series={serviceLevels}
          markers={[{ value: 80, label: "Target", tone: "warning" }]}
        />
      </Section>
      <Section title="Bar charts">
        <BarChart label="Outcomes, stacked" categories={hours} series={outcomes} height={120} stacked />
        <BarChart label="Planned and actual" unit="percent" categories={hours} series={serviceLevels} height={120} />
      </Section>
      <Section title="Pie chart">
        <PieChart label="Shares" slices={outcomes.map((one) => ({ ...one, value: one.values[1] ?? 0 }))} size={120} />
      </Section>
      <Section title="Figures">
        <FigureTiles>
          <FigureTile label="Offered" value={292} hint="Interactions that entered the queue." note="Today" />
          <FigureTile
            label="Service level"
            value={71.4}
            format={formatPercent}
            thresholds={{ direction: "below", warning: 80 }}
          />
          <FigureTile
            label="Longest wait"
            value={312}
            format={formatDuration}
            thresholds={{ direction: "above", critical: 300 }}
          />
          <FigureTile label="Handle time" value={null} />
        </FigureTiles>
      </Section>
      <Section title="Filters and progress">
        <div className="row">
          <PeriodPicker value={period} onChange={setPeriod} timeZone={timeZone} />
          <MultiSelect label="Queue" options={queues} selected={selected} onChange={setSelected} />
          <TimeZoneSelect value={timeZone} onChange={setTimeZone} />
        </div>
        <ProgressBar label="Export" value={0.6} />
      </Section>
      <Section title="Sortable table">
        <Table
          label="Queues"
          rows={queues}
          columns={[
            { header: "Name", cell: ({ label }) => label, sortBy: ({ label }) => label, footer: "Total" },
            {
              header: "Offered",
              cell: ({ offered }) => offered,
              sortBy: ({ offered }) => offered,
              numeric: true,
              footer: 292,
            },
          ]}
        />
      </Section>
    </>
  );
}
