import surveysIcon from "icons/chat-heart.svg";
import evaluationsIcon from "icons/clipboard-check.svg";
import auditIcon from "icons/journal-text.svg";
import searchIcon from "icons/search.svg";
import calibrationsIcon from "icons/sliders.svg";
import { type ComponentType, lazy } from "react";
import type { ListedKind } from "../../../shared/editing";
import type { AreaSection } from "../../../shared/shell";
import { formKind, policyKind, programKind, surveyFormKind, topicKind } from "./kinds";
import { t } from "./texts";

function sectionOf({ path, title, icon }: ListedKind, load: () => Promise<ComponentType>): AreaSection {
  const Page = lazy(async () => ({ default: await load() }));
  return { path, title, icon, allows: ({ permissions }) => permissions.includes("quality.review"), Page };
}

/** The pages of the area, in the order of its navigation. Each owns the paths below its own, and loads with `lazy`. */
export const sections: readonly AreaSection[] = [
  {
    path: "/quality",
    title: t("search"),
    icon: searchIcon,
    allows: ({ permissions }) => permissions.includes("quality.review"),
    Page: lazy(async () => ({ default: (await import("./search/SearchPages")).SearchPages })),
  },
  {
    path: "/quality/evaluations",
    title: t("evaluations"),
    icon: evaluationsIcon,
    allows: ({ permissions }) => permissions.includes("quality.review") || permissions.includes("evaluations.own"),
    Page: lazy(async () => ({ default: (await import("./evaluations/EvaluationsPage")).EvaluationsPage })),
  },
  {
    path: "/quality/calibrations",
    title: t("calibrations"),
    icon: calibrationsIcon,
    allows: ({ permissions }) => permissions.includes("evaluations.score"),
    Page: lazy(async () => ({ default: (await import("./calibrations/CalibrationsPage")).CalibrationsPage })),
  },
  {
    path: "/quality/surveys",
    title: t("surveys"),
    icon: surveysIcon,
    allows: ({ permissions }) => permissions.includes("quality.review"),
    Page: lazy(async () => ({ default: (await import("./surveys/ResponsesPage")).ResponsesPage })),
  },
  sectionOf(policyKind, async () => (await import("./policies/PoliciesPage")).PoliciesPage),
  sectionOf(formKind, async () => (await import("./forms/FormsPage")).FormsPage),
  sectionOf(surveyFormKind, async () => (await import("./surveys/SurveyFormsPage")).SurveyFormsPage),
  sectionOf(topicKind, async () => (await import("./topics/TopicsPage")).TopicsPage),
  sectionOf(programKind, async () => (await import("./topics/ProgramsPage")).ProgramsPage),
  {
    path: "/quality/audit",
    title: t("audit"),
    icon: auditIcon,
    allows: ({ permissions }) => permissions.includes("recordings.audit"),
    Page: lazy(async () => ({ default: (await import("./audit/AuditPage")).AuditPage })),
  },
];
