import listeningIcon from "icons/megaphone.svg";
import type { ChannelExtension } from "../../../shared/channels";
import type { Area } from "../../../shared/shell";
import { ListeningPage } from "./ListeningPage";
import { SubscriptionList } from "./SubscriptionList";
import { t } from "./texts";

export const listeningArea: Area = {
  path: "/listening",
  label: t("area"),
  icon: listeningIcon,
  allows: ({ permissions }) => permissions.includes("social.read"),
  Page: ListeningPage,
};

export const socialExtension: ChannelExtension = { mediaType: "social", WorkPaneSection: SubscriptionList };
