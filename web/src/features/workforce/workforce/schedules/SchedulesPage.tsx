import icon from "icons/calendar3-week.svg";
import addIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import type { BusinessUnit, WorkSchedule } from "../../../../shared/api/generated";
import { matchPath, usePath } from "../../../../shared/router";
import { formatDateTime } from "../../../../shared/text";
import { Button, type Column, EmptyState, PolledPages, Table } from "../../../../shared/ui";
import { UnitPage } from "../unit";
import { formatWeeks } from "./format";
import { schedulesPath } from "./planning";
import { NewScheduleDialog } from "./ScheduleDialogs";
import { SchedulePage } from "./SchedulePage";
import { replayState, StateBadge } from "./status";
import { t } from "./texts";
import "./schedules.css";

export function SchedulesPage() {
  const id = matchPath(`${schedulesPath}/{id}`, usePath())?.id;
  if (id) return <SchedulePage key={id} id={id} />;
  return (
    <UnitPage title={t("schedules")} actions={(unit) => <NewButton unit={unit} />}>
      {(unit) => (
        <PolledPages<WorkSchedule>
          path="/work-schedules"
          filters={{ businessUnit: unit.id }}
          pauseMs={5000}
          empty={<EmptyState icon={icon} title={t("empty")} description={t("emptyAbout")} />}
        >
          {(schedules) => (
            <Table
              label={t("schedules")}
              columns={columnsOf(unit)}
              rows={schedules.map((schedule) => ({ id: String(schedule.id), schedule }))}
              link={(row) => `${schedulesPath}/${row.id}`}
            />
          )}
        </PolledPages>
      )}
    </UnitPage>
  );
}

function columnsOf({ timeZone }: BusinessUnit): Column<{ schedule: WorkSchedule }>[] {
  return [
    { header: t("weeks"), cell: ({ schedule }) => formatWeeks(schedule) },
    { header: t("description"), cell: ({ schedule }) => schedule.description, secondary: true },
    { header: t("state"), cell: ({ schedule }) => <StateBadge schedule={schedule} /> },
    { header: t("replay"), cell: ({ schedule }) => t(`replay.${replayState(schedule)}`), secondary: true },
    {
      header: t("publishedAt"),
      cell: ({ schedule: { publishedAt } }) => publishedAt && formatDateTime(publishedAt, timeZone ?? "UTC"),
      secondary: true,
    },
  ];
}

function NewButton({ unit }: { unit: BusinessUnit }) {
  const [isOpen, setOpen] = useState(false);
  if (!useSession().permissions.includes("schedules.edit")) return null;
  return (
    <>
      <Button variant="primary" icon={addIcon} onClick={() => setOpen(true)}>
        {t("new")}
      </Button>
      {isOpen && <NewScheduleDialog unit={unit} onClose={() => setOpen(false)} />}
    </>
  );
}
