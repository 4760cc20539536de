import historyIcon from "icons/clock-history.svg";
import directoryIcon from "icons/person-lines-fill.svg";
import recordingIcon from "icons/record-circle.svg";
import settingsIcon from "icons/sliders.svg";
import voicemailIcon from "icons/voicemail.svg";
import { useSession } from "../../../shared/api";
import { usePhone } from "../../../shared/phone";
import { matchPath, navigate, usePath } from "../../../shared/router";
import { NoAccessPage, NotFoundPage } from "../../../shared/shell";
import { SideNavigation, useCommands } from "../../../shared/ui";
import { useColleagues } from "./context";
import { DirectoryPage } from "./DirectoryPage";
import { HistoryPage } from "./HistoryPage";
import { paths } from "./paths";
import { RecordingsPage } from "./RecordingsPage";
import { SettingsPage } from "./SettingsPage";
import { t } from "./texts";
import "./colleagues.css";

const directory = { to: paths.directory, title: t("directory"), icon: directoryIcon, page: <DirectoryPage /> };
const callPages = [
  { to: paths.history, title: t("history"), icon: historyIcon, page: <HistoryPage /> },
  {
    to: paths.voicemail,
    title: t("voicemail.title"),
    icon: voicemailIcon,
    page: <RecordingsPage key="voicemail" kind="voicemail" />,
  },
  {
    to: paths.recordings,
    title: t("call.title"),
    icon: recordingIcon,
    page: <RecordingsPage key="call" kind="call" />,
  },
  { to: paths.settings, title: t("settings"), icon: settingsIcon, page: <SettingsPage /> },
];

/** The directory and, in a centre that carries calls, the user's own calls. */
export function ColleaguesPage() {
  const path = usePath();
  const { unheard } = useColleagues();
  const mayPhone = useSession().permissions.includes("phone.use");
  const current = [directory, ...callPages].find(({ to }) => matchPath(to, path));
  const listed = usePhone().isAvailable || current !== directory ? [directory, ...callPages] : [directory];
  useCommands(
    listed.map(({ to, title, icon }) => ({
      id: to,
      label: t("goTo", { page: title }),
      group: t("area"),
      icon,
      run: () => navigate(to),
    })),
  );
  if (!current) return <NotFoundPage />;
  if (current !== directory && !mayPhone) return <NoAccessPage />;
  const links = listed.map((link) =>
    link.to === paths.voicemail && unheard > 0 ? { ...link, title: t("voicemail.unheard", { count: unheard }) } : link,
  );
  return (
    <div className="colleagues" data-alone={links.length === 1}>
      <SideNavigation label={t("area")} groups={[{ links }]}>
        {current.page}
      </SideNavigation>
    </div>
  );
}
