import offersIcon from "icons/funnel.svg";
import scoresIcon from "icons/graph-up-arrow.svg";
import icon from "icons/magnet.svg";
import visitorsIcon from "icons/people.svg";
import { type ComponentType, lazy } from "react";
import { type AreaSection, sectionedArea } from "../../../shared/shell";
import { actionMaps, outcomes, paths, segments, sites } from "./kinds";
import { t } from "./texts";

type Pages = typeof import("./pages");

function section(heading: Omit<AreaSection, "allows" | "Page">, page: keyof Pages): AreaSection {
  return {
    ...heading,
    allows: ({ permissions }) => permissions.includes("engagement.read"),
    Page: lazy<ComponentType>(async () => ({ default: (await import("./pages"))[page] })),
  };
}

const group = t("setUp");

export const engagementArea = sectionedArea({ path: "/engagement", label: t("area"), shortLabel: t("short"), icon }, [
  section({ path: paths.visits, title: t("liveVisitors"), icon: visitorsIcon }, "VisitsPage"),
  section({ path: paths.offers, title: t("offers"), icon: offersIcon }, "OffersPage"),
  section({ path: paths.scores, title: t("scores"), icon: scoresIcon }, "ScoresPage"),
  section({ ...sites, group }, "SitesPage"),
  section({ ...segments, group }, "SegmentsPage"),
  section({ ...outcomes, group }, "OutcomesPage"),
  section({ ...actionMaps, group }, "ActionMapsPage"),
]);
