import inboxIcon from "icons/inbox.svg";
import type { Area } from "../../../shared/shell";
import { DesktopPage } from "./DesktopPage";
import { DesktopProvider } from "./DesktopProvider";
import { desktopPath } from "./paths";
import { PresenceMenu } from "./presence/PresenceMenu";
import { t } from "./texts";
import { UnreadBadge } from "./work/UnreadBadge";

export const desktopArea: Area = {
  path: desktopPath,
  label: t("desktop"),
  icon: inboxIcon,
  allows: ({ permissions }) => permissions.includes("desktop.use"),
  startsFor: "agent",
  Page: DesktopPage,
  Provider: DesktopProvider,
  RailBadge: UnreadBadge,
  RailControl: PresenceMenu,
};
