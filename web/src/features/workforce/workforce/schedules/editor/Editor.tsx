import peopleIcon from "icons/people.svg";
import addIcon from "icons/plus-lg.svg";
import { useMemo, useState } from "react";
import { api, useLoad } from "../../../../../shared/api";
import type { AgentShifts, ScheduleCoverage, Shift, WorkSchedule } from "../../../../../shared/api/generated";
import { UndoButtons } from "../../../../../shared/editing";
import { useQueryParameter } from "../../../../../shared/router";
import { useDebounced } from "../../../../../shared/state";
import { addDays, daysFrom } from "../../../../../shared/text";
import {
  Banner,
  Button,
  EmptyState,
  MultiSelect,
  Pager,
  StaleBanner,
  usePaging,
  WhenLoaded,
} from "../../../../../shared/ui";
import { hour } from "../clock";
import { periodOf } from "../coverage";
import { formatHours } from "../format";
import { pathOf, usePlanning } from "../planning";
import { AgentFilters, useAgentFilters } from "./AgentFilters";
import { busyHours, union } from "./axis";
import { CoverageRow } from "./CoverageRow";
import { KeyboardHelp, Legend } from "./Help";
import { ShiftDialog } from "./ShiftDialog";
import { ShiftGrid } from "./ShiftGrid";
import { applied, type Cell, changesNothing, type Edit, type Period, shiftIn } from "./shifts";
import { t } from "./texts";
import { type Edits, toastRefusal } from "./useEdits";
import "./editor.css";
import "./grid.css";

interface EditorProps {
  schedule: WorkSchedule;
  /** The first day of the shown week. */
  week: string;
  /** The day view's date. Without it, the week is shown. */
  date?: string;
  coverage?: ScheduleCoverage;
  edits: Edits;
  isEditable: boolean;
  onShowDay: (date: string) => void;
}

/** The coverage of so many planning groups is shown until the user chooses. */
const defaultGroups = 4;

/** One page of the agents' shifts, below the coverage of all agents. */
export function Editor({ schedule, week, date, coverage, edits, isEditable, onShowDay }: EditorProps) {
  const { zone, overview } = usePlanning();
  const [groupIds, setGroupIds] = useQueryParameter("groups");
  const filters = useAgentFilters(date);
  const paging = usePaging(JSON.stringify(filters));
  const revision = useDebounced(schedule.revision);
  // The day before can have a shift that reaches into the week.
  const query = { ...filters, ...paging.query, from: addDays(week, -1), days: 8 };
  const page = useLoad(
    async (signal) => ({
      ...(await api.get("/work-schedules/{id}/shifts", { ...pathOf(schedule), query, signal })),
      revision,
      week,
      scope: JSON.stringify(query),
    }),
    [query, revision],
    { keepPrevious: true },
  );
  const shown = { ...page, data: page.data?.week === week ? page.data : undefined };
  const seen = shown.data?.revision ?? revision;
  const rows = useSteadyOrder(edits.since(seen).reduce(applied, shown.data?.items ?? []), shown.data?.scope);
  const [copied, setCopied] = useState<Shift>();
  const [opened, setOpened] = useState<{ cell: Cell; shift?: Shift; time?: number; seen: number }>();
  const dates = useMemo(() => daysFrom(week, 7), [week]);
  const day = useDay(date, date ? busyHours(date, zone, rows, coverage) : undefined);
  const dayLength = date ? lengthOf(periodOf(date, 1, zone)) : 24 * hour;

  const groups = coverage?.groups ?? [];
  const chosenGroups = groups.filter(({ group }) => groupIds.split(",").includes(group));
  const shownGroups = chosenGroups.length > 0 ? chosenGroups : groups.slice(0, defaultGroups);
  const columns = day
    ? [{ date: day.date, period: day }]
    : dates.map((each) => ({ date: each, period: periodOf(each, 1, zone) }));
  const save = async (edit: Edit, base: number) => changesNothing(edit) || edits.apply(edit, base);
  const change = (edit: Edit) => save(edit, seen).catch(toastRefusal);
  const free = rows.find(({ agent }) => !shiftIn(rows, { agent, date: date ?? week })) ?? rows[0];

  return (
    <>
      <div className="schedule-toolbar row">
        <AgentFilters unit={schedule.businessUnit} isDay={!!date} />
        {groups.length > 1 && (
          <MultiSelect
            label={
              groups.length > shownGroups.length
                ? t("someGroups", { shown: shownGroups.length, all: groups.length })
                : t("groups")
            }
            plain
            options={groups.map(({ group, name }) => ({ id: group, label: name }))}
            selected={shownGroups.map(({ group }) => group)}
            onChange={(ids) => setGroupIds(ids.join(","))}
          />
        )}
        {isEditable && (
          <div className="schedule-tools row">
            <span className="muted" role="status">
              {edits.isSaving ? t("saving") : (edits.canUndo || edits.canRedo) && t("saved")}
            </span>
            <UndoButtons history={edits} />
            <KeyboardHelp />
            <Button
              icon={addIcon}
              disabled={!free}
              onClick={() => free && setOpened({ cell: { agent: free.agent, date: date ?? week }, seen })}
            >
              {t("addShift")}
            </Button>
          </div>
        )}
      </div>
      <StaleBanner result={shown} />
      {dayLength !== 24 * hour && <Banner flush>{t("clocksChange", { length: formatHours(dayLength) })}</Banner>}
      <WhenLoaded result={shown}>
        {({ nextCursor, scope }) => (
          <>
            <div className="schedule-scroller" data-pinned={shownGroups.length <= defaultGroups}>
              <ShiftGrid
                rows={rows}
                dates={dates}
                day={day}
                coverage={
                  coverage &&
                  shownGroups.map((group) => (
                    <CoverageRow key={group.group} coverage={coverage} group={group} columns={columns} />
                  ))
                }
                isEditable={isEditable}
                copied={copied}
                onCopy={setCopied}
                onEdit={change}
                onOpen={(cell, time) => setOpened({ cell, shift: shiftIn(rows, cell), time, seen })}
                onShowDay={onShowDay}
              />
              {rows.length === 0 && (
                <EmptyState
                  icon={peopleIcon}
                  title={t("noAgents")}
                  description={t(overview.agents.length > 0 ? "noAgentsFound" : "noAgentsAbout")}
                />
              )}
            </div>
            <div className="schedule-footer row">
              <Legend
                codes={
                  new Set(
                    rows.flatMap(({ shifts }) =>
                      shifts.flatMap(({ activities }) => activities.map(({ code }) => code)),
                    ),
                  )
                }
              />
              <Pager paging={paging} next={nextCursor} isStale={scope !== JSON.stringify(query)} />
            </div>
          </>
        )}
      </WhenLoaded>
      {opened && (
        <ShiftDialog
          {...opened}
          schedule={schedule}
          onSave={(edit) => save(edit, opened.seen)}
          onDelete={() => {
            setOpened(undefined);
            if (opened.shift) save({ before: [opened.shift], after: [] }, opened.seen).catch(toastRefusal);
          }}
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
}

const lengthOf = ({ start, end }: Period) => end - start;

/** Returns the day view's hours. They only grow while a day is shown, so that an edit seldom moves the other shifts. */
function useDay(date: string | undefined, busy: Period | undefined) {
  const [day, setDay] = useState<Period & { date: string }>();
  if (!date || !busy) return undefined;
  const next = { date, ...(day?.date === date ? union(day, busy) : busy) };
  if (day?.date === date && lengthOf(day) === lengthOf(next)) return day;
  setDay(next);
  return next;
}

/** Keeps the rows in the order that they first had in `scope`, so that a row does not jump away when it is edited. */
function useSteadyOrder(rows: AgentShifts[], scope: string | undefined): AgentShifts[] {
  const [first, setFirst] = useState({ scope, agents: rows.map(({ agent }) => agent) });
  if (first.scope !== scope) setFirst({ scope, agents: rows.map(({ agent }) => agent) });
  const rank = ({ agent }: AgentShifts) => first.agents.indexOf(agent) + 1 || rows.length + 1;
  return [...rows].sort((a, b) => rank(a) - rank(b));
}
