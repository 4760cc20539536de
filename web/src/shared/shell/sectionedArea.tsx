import { Suspense } from "react";
import { useSession } from "../api";
import { closestTo, matchPath, navigate, Redirect, usePath } from "../router";
import { SideNavigation, Skeleton, useCommands } from "../ui";
import type { Area, AreaSection } from "./area";
import { NoAccessPage, NotFoundPage } from "./MessagePages";
import { t } from "./texts";

type Heading = Pick<Area, "path" | "label" | "shortLabel" | "icon" | "startsFor">;

/** Returns an area that lists the sections of several features beside their pages. */
export function sectionedArea(heading: Heading, sections: readonly AreaSection[]): Area {
  return {
    ...heading,
    allows: (session) => sections.some(({ allows }) => allows(session)),
    Page: () => <Sections area={heading} sections={sections} />,
  };
}

function Sections({ area, sections }: { area: Heading; sections: readonly AreaSection[] }) {
  const session = useSession();
  const path = usePath();
  const allowed = sections.filter(({ allows }) => allows(session));
  useCommands(
    allowed.map(({ path, title, icon }) => ({
      id: path,
      label: t("goTo", { area: title }),
      group: area.label,
      icon,
      run: () => navigate(path),
    })),
  );
  const section = closestTo(path, sections, (each) => each.path);
  const isAllowed = section && allowed.includes(section);
  if (!isAllowed && matchPath(area.path, path) && allowed[0]) return <Redirect to={allowed[0].path} />;
  if (!section) return <NotFoundPage />;
  if (!isAllowed) return <NoAccessPage />;
  const page = (
    <Suspense key={section.path} fallback={<Skeleton />}>
      <section.Page />
    </Suspense>
  );
  // The pages below a section's list are editors, which need the whole width.
  if (!matchPath(section.path, path)) return page;
  const groups = [...new Set(allowed.map(({ group }) => group))].map((title) => ({
    title,
    links: allowed.filter(({ group }) => group === title).map((each) => ({ ...each, to: each.path })),
  }));
  return (
    <SideNavigation label={area.label} groups={groups}>
      {page}
    </SideNavigation>
  );
}
