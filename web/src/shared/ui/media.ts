import chatIcon from "icons/chat.svg";
import messageIcon from "icons/chat-square-text.svg";
import workItemIcon from "icons/clipboard-check.svg";
import emailIcon from "icons/envelope.svg";
import socialIcon from "icons/globe2.svg";
import voiceIcon from "icons/telephone.svg";
import callbackIcon from "icons/telephone-outbound.svg";
import { t } from "./texts";

const media = new Map([
  ["chat", { label: t("media.chat"), icon: chatIcon }],
  ["message", { label: t("media.message"), icon: messageIcon }],
  ["email", { label: t("media.email"), icon: emailIcon }],
  ["social", { label: t("media.social"), icon: socialIcon }],
  ["voice", { label: t("media.voice"), icon: voiceIcon }],
  ["callback", { label: t("media.callback"), icon: callbackIcon }],
  ["workitem", { label: t("media.workitem"), icon: workItemIcon }],
]);

/** Returns the name and icon of a media type. A newer cluster may know more types than this app. */
export function mediumOf(mediaType: string | undefined): { label: string; icon: string } {
  return media.get(mediaType ?? "") ?? { label: t("conversation"), icon: chatIcon };
}
