import { useQueryParameter } from "../../../../shared/router";
import { Page, Tabs } from "../../../../shared/ui";
import { FileList } from "./FileList";
import { ScheduleList } from "./ScheduleList";
import { t } from "./texts";
import "./Exports.css";

const tabs = [
  { id: "files", label: t("files") },
  { id: "schedules", label: t("schedules") },
];

export function ExportsPage() {
  const [tab, setTab] = useQueryParameter("tab");
  const selected = tab === "schedules" ? tab : "files";
  return (
    <Page title={t("title")}>
      <Tabs label={t("title")} tabs={tabs} selected={selected} onSelect={setTab}>
        {selected === "files" ? <FileList /> : <ScheduleList />}
      </Tabs>
    </Page>
  );
}
