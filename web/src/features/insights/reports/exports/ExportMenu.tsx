import scheduleIcon from "icons/calendar-week.svg";
import downloadIcon from "icons/download.svg";
import folderIcon from "icons/folder2-open.svg";
import { useState } from "react";
import { useAction } from "../../../../shared/api";
import type { ReportExport, ReportQuery } from "../../../../shared/api/generated";
import { navigate } from "../../../../shared/router";
import { Button, Menu, MenuGroup, MenuItem, toastError } from "../../../../shared/ui";
import { exportsPath, formatIcons, formats, nameLimit, startExport } from "./files";
import { ProgressDialog } from "./ProgressDialog";
import { ScheduleDialog, suggestedSchedule } from "./ScheduleDialog";
import { t } from "./texts";

/** Exports or schedules the report that is on the screen. */
export function ExportMenu({ query, title }: { query: ReportQuery; title: string }) {
  const name = [...title].slice(0, nameLimit).join("");
  const [started, setStarted] = useState<ReportExport>();
  const [isScheduling, setScheduling] = useState(false);
  const start = useAction((format: ReportExport["format"]) =>
    startExport({ name, format, query }).then(setStarted, toastError),
  );
  return (
    <>
      <Menu
        label={t("export")}
        trigger={(attributes) => (
          <Button icon={downloadIcon} busy={start.busy} {...attributes}>
            {t("export")}
          </Button>
        )}
      >
        <MenuGroup>
          {formats.map((format) => (
            <MenuItem key={format} icon={formatIcons[format]} onSelect={() => start.run(format)}>
              {t(`format.${format}`)}
            </MenuItem>
          ))}
        </MenuGroup>
        <MenuGroup>
          <MenuItem icon={scheduleIcon} disabled={!!query.drillDown?.key.interval} onSelect={() => setScheduling(true)}>
            {t("schedule")}
          </MenuItem>
          <MenuItem icon={folderIcon} onSelect={() => navigate(exportsPath)}>
            {t("showExports")}
          </MenuItem>
        </MenuGroup>
      </Menu>
      {started && <ProgressDialog started={started} onClose={() => setStarted(undefined)} />}
      {isScheduling && (
        <ScheduleDialog settings={suggestedSchedule(name, query)} onClose={() => setScheduling(false)} />
      )}
    </>
  );
}
