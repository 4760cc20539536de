import mapsIcon from "icons/chat-dots.svg";
import outcomesIcon from "icons/flag.svg";
import sitesIcon from "icons/globe2.svg";
import segmentsIcon from "icons/pie-chart.svg";
import type { ListedKind } from "../../../shared/editing";
import { t } from "./texts";

export const paths = { visits: "/engagement/visits", offers: "/engagement/offers", scores: "/engagement/scores" };

export const visitPath = (id: string) => `${paths.visits}/${encodeURIComponent(id)}`;

function kind(id: string, name: "sites" | "segments" | "outcomes" | "action-maps", icon: string): ListedKind {
  return {
    id,
    path: `/engagement/${name}`,
    icon,
    title: t(`${name}.title`),
    newTitle: t(`${name}.new`),
    emptyTitle: t(`${name}.empty`),
    about: t(`${name}.about`),
    deleteDescription: t(`${name}.delete`),
    canManage: ({ permissions }) => permissions.includes("engagement.manage"),
  };
}

export const sites = kind("tracking-sites", "sites", sitesIcon);
export const segments = kind("visitor-segments", "segments", segmentsIcon);
export const outcomes = kind("site-outcomes", "outcomes", outcomesIcon);
export const actionMaps = kind("action-maps", "action-maps", mapsIcon);
