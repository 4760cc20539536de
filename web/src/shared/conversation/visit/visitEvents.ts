import leaveIcon from "icons/box-arrow-right.svg";
import offerIcon from "icons/chat-dots.svg";
import acceptedIcon from "icons/check-lg.svg";
import clickIcon from "icons/cursor.svg";
import outcomeIcon from "icons/flag.svg";
import idleIcon from "icons/hourglass.svg";
import formIcon from "icons/input-cursor-text.svg";
import customIcon from "icons/lightning.svg";
import personIcon from "icons/person-check.svg";
import searchIcon from "icons/search.svg";
import pageIcon from "icons/window.svg";
import declinedIcon from "icons/x-lg.svg";
import { labelOf } from "../../text";
import { t } from "./texts";

/** The icon of each standard event, and the attributes that need no label. */
const standard = {
  pageView: [pageIcon, "title", "path"],
  search: [searchIcon, "query"],
  formSubmit: [formIcon, "form"],
  identify: [personIcon],
  offerShown: [offerIcon, "actionMap"],
  offerAccepted: [acceptedIcon, "actionMap"],
  offerDeclined: [declinedIcon, "actionMap"],
  outcomeReached: [outcomeIcon, "name"],
  click: [clickIcon, "label"],
  idle: [idleIcon],
  exitIntent: [leaveIcon],
} as const;

const standardTypes = Object.keys(standard) as (keyof typeof standard)[];
const inJourney = (type: string) => `web${type.charAt(0).toUpperCase()}${type.slice(1)}`;

/** Describes an event of a tracked visit, given by its type in the cluster's journey. Other types give undefined. */
export function describeVisitEvent(journeyType: string, attributes: ReadonlyMap<string, string>) {
  const type =
    journeyType === "webEvent"
      ? attributes.get("event")
      : standardTypes.find((each) => inJourney(each) === journeyType);
  if (!type) return undefined;
  const known = standardTypes.find((each) => each === type);
  const [icon, ...plain] = known ? standard[known] : [customIcon];
  const hidden: string[] = [...plain, "site", "event", ...(known === "outcomeReached" ? ["outcome"] : [])];
  const labelled = [...attributes]
    .filter(([name]) => !hidden.includes(name))
    .map(([name, text]) => t("attribute", { name: labelOf(name), text }));
  const summary = plain.flatMap((name) => attributes.get(name) || []).join(" · ");
  return { icon, title: known ? t(`event.${known}`) : labelOf(type), lines: [summary, ...labelled] };
}
