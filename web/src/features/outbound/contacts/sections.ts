import { type ComponentType, lazy } from "react";
import type { ListedKind } from "../../../shared/editing";
import type { AreaSection } from "../../../shared/shell";
import { callableTimes, contactLists, doNotContactLists, ruleSets, templates } from "./kinds";
import "./contacts.css";

function section({ path, title, icon }: ListedKind, load: () => Promise<ComponentType>): AreaSection {
  return {
    path,
    title,
    icon,
    allows: ({ permissions }) => permissions.includes("campaigns.read"),
    Page: lazy(async () => ({ default: await load() })),
  };
}

export const contactSections = [
  section(contactLists, async () => (await import("./lists/ListsPage")).ListsPage),
  section(doNotContactLists, async () => (await import("./doNotContact/DoNotContactPage")).DoNotContactPage),
  section(templates, async () => (await import("./templates/TemplatesPage")).TemplatesPage),
  section(callableTimes, async () => (await import("./times/CallableTimesPage")).CallableTimesPage),
  section(ruleSets, async () => (await import("./rules/RuleSetsPage")).RuleSetsPage),
];
