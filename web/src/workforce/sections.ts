import overviewIcon from "icons/list-check.svg";
import { type ComponentType, lazy } from "react";
import type { AreaSection } from "../shell";
import { t } from "./texts";

function section(
  heading: Omit<AreaSection, "allows" | "Page">,
  load: () => Promise<ComponentType>,
  permission = "workforce.read",
): AreaSection {
  const Page = lazy(async () => ({ default: await load() }));
  return { ...heading, allows: ({ permissions }) => permissions.includes(permission), Page };
}

/** The pages of the area, in the order of its navigation. Each owns the paths below its own. */
export const sections: readonly AreaSection[] = [
  section(
    { path: "/workforce", title: t("overview"), icon: overviewIcon },
    async () => (await import("./overview/OverviewPage")).OverviewPage,
  ),
];
