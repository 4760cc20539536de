import { useMemo, useState } from "react";
import type { ForecastChange, ForecastDetail } from "../../../../shared/api/generated";
import { type Listed, nameOf } from "../../../../shared/editing";
import { useQueryParameter } from "../../../../shared/router";
import { Banner, FigureTile, FigureTiles, Report, Switch, unitFormats } from "../../../../shared/ui";
import { Chooser, GroupChooser, Stepper } from "../filters";
import { clockOf } from "../quarters";
import { BackTest } from "./BackTest";
import { ChangeDialog } from "./ChangeDialog";
import { ChangeList } from "./ChangeList";
import { ForecastCharts, ForecastTable } from "./ForecastCharts";
import { bucketsOf, periodsOf, type Slots, summarizer, views } from "./periods";
import { t } from "./texts";

const mostNotes = 4;

interface ForecastViewProps {
  detail: ForecastDetail;
  groups: readonly Listed[];
  /** Absent if the user may not change the forecast. */
  onSave?: (changes: ForecastChange[]) => Promise<void>;
}

export function ForecastView({ detail, groups, onSave }: ForecastViewProps) {
  const { forecast, startsAt, timeZone } = detail;
  const [namedGroup, setGroup] = useQueryParameter("group");
  const [namedView, setView] = useQueryParameter("view");
  const [date, setDate] = useQueryParameter("date");
  const [isTable, setTable] = useState(false);
  const [changing, setChanging] = useState<Slots>();
  const group = groups.find(({ id }) => id === namedGroup || groups.length === 1)?.id;
  const view = views.find((each) => each === namedView) ?? "week";
  const periods = periodsOf(view, forecast);
  const position = Math.max(
    0,
    periods.findIndex(({ id, end }) => id <= date && date < end),
  );
  const { id: first = "", end = "" } = periods[position] ?? {};
  const stepTo = (period?: Listed) => period && (() => setDate(period.id));

  const count = detail.groups[0]?.offered.length ?? 0;
  const clock = useMemo(() => clockOf(startsAt, count, timeZone), [startsAt, count, timeZone]);
  const summarize = useMemo(() => summarizer(detail, group), [detail, group]);
  const rows = useMemo(
    () => bucketsOf(view, first, end, clock).map((bucket) => ({ ...bucket, ...summarize(bucket) })),
    [view, first, end, clock, summarize],
  );
  const shown = { from: rows[0]?.from ?? 0, to: rows.at(-1)?.to ?? 0 };
  const total = summarize(shown);
  const series = detail.groups.filter((each) => !group || each.group === group);
  const notes = series.flatMap((each) =>
    each.notes.map((note) => t("groupNote", { name: nameOf(groups, each.group), note })),
  );

  const filters = (
    <>
      <GroupChooser items={groups} value={group ?? ""} onChange={setGroup} />
      <Chooser
        label={t("view")}
        items={views.map((id) => ({ id, name: t(`view.${id}`) }))}
        value={view}
        onChange={setView}
      />
      {periods.length > 1 && (
        <Stepper onPrevious={stepTo(periods[position - 1])} onNext={stepTo(periods[position + 1])}>
          <Chooser label={t("period")} items={periods} value={first} onChange={setDate} />
        </Stepper>
      )}
      <Switch label={t("asTable")} checked={isTable} onChange={setTable} />
      <p className="workforce-forecast-origin muted">{[t(`method.${forecast.method}`), timeZone].join(" · ")}</p>
    </>
  );
  return (
    <Report filters={filters}>
      {notes.length > 0 && (
        <Banner tone="neutral">
          {notes.slice(0, mostNotes).map((note) => (
            <p key={note}>{note}</p>
          ))}
          {notes.length > mostNotes && <p>{t("moreNotes", { count: notes.length - mostNotes })}</p>}
        </Banner>
      )}
      <FigureTiles>
        <FigureTile label={t("contacts")} value={Math.round(total.offered)} />
        <FigureTile label={t("meanHandleTime")} value={total.handleSeconds} format={unitFormats.seconds} />
        <FigureTile label={t("peakRequired")} value={total.peak} hint={t("requiredHint")} />
        <FigureTile label={t("requiredHours")} value={Math.round(total.hours)} hint={t("requiredHint")} />
      </FigureTiles>
      {isTable ? (
        <ForecastTable rows={rows} view={view} />
      ) : (
        <ForecastCharts
          key={`${view} ${first}`}
          rows={rows}
          view={view}
          clock={clock}
          isOneGroup={!!group}
          onChange={onSave && setChanging}
        />
      )}
      <ChangeList detail={detail} groups={groups} clock={clock} onSave={onSave} onAdd={() => setChanging(shown)} />
      <BackTest series={series} groups={groups} />
      {changing && onSave && (
        <ChangeDialog
          slots={changing}
          clock={clock}
          startsAt={startsAt}
          groups={groups}
          group={group}
          onAdd={(added) => onSave([...forecast.changes, ...added])}
          onClose={() => setChanging(undefined)}
        />
      )}
    </Report>
  );
}
