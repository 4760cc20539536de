import { type ReactNode, useEffect } from "react";
import { useSession } from "../../shared/api";
import { CallStrip, PhoneProvider } from "../../shared/phone";
import { navigate, Redirect, usePath } from "../../shared/router";
import {
  type Area,
  ConnectionBanner,
  CrashBoundary,
  NoAccessPage,
  NoAreasPage,
  NotFoundPage,
  owns,
  UnreadableBanner,
  useEventStream,
} from "../../shared/shell";
import { Banner, CommandPalette, useCommands } from "../../shared/ui";
import { GalleryPage } from "../gallery/GalleryPage";
import { Rail } from "./Rail";
import { t } from "./texts";
import "./Shell.css";

interface ShellProps {
  /** The areas that the user may use. */
  areas: readonly Area[];
  allAreas: readonly Area[];
}

/** The frame around every page of a signed-in user. It holds the tab's event stream and phone. */
export function Shell({ areas, allAreas }: ShellProps) {
  useEventStream();
  const { rightsWarning } = useSession();

  const frame = (
    <div className="shell">
      <button type="button" className="shell-skip" onClick={focusContent}>
        {t("skipToContent")}
      </button>
      <Rail areas={listed(areas)} />
      <main className="shell-content" tabIndex={-1}>
        <ConnectionBanner />
        <UnreadableBanner />
        {rightsWarning && (
          <Banner tone="warning" flush>
            {rightsWarning}
          </Banner>
        )}
        <CallStrip />
        <CurrentPage areas={areas} allAreas={allAreas} />
      </main>
      <CommandPalette />
    </div>
  );
  const withProviders = areas.reduceRight<ReactNode>(
    (children, { path, Provider }) => (Provider ? <Provider key={path}>{children}</Provider> : children),
    frame,
  );
  return <PhoneProvider>{withProviders}</PhoneProvider>;
}

function listed(areas: readonly Area[]): Area[] {
  return areas.filter(({ isUnlisted }) => !isUnlisted);
}

function focusContent(): void {
  document.querySelector("main")?.focus();
}

function CurrentPage({ areas, allAreas }: ShellProps) {
  const path = usePath();
  const { clusterRoles, roles } = useSession();
  useEffect(() => {
    // The link that led here may be gone, and the keyboard focus with it.
    if (path && document.activeElement === document.body) focusContent();
  }, [path]);
  useCommands(
    listed(areas).map(({ path, label, icon }) => ({
      id: `shell.go${path}`,
      label: t("goTo", { area: label }),
      group: t("navigationGroup"),
      icon,
      priority: -1,
      run: () => navigate(path),
    })),
  );

  const start =
    areas.find(({ startsFor }) => startsFor && [...clusterRoles, ...roles].includes(startsFor)) ??
    listed(areas).find(({ isAtFoot }) => !isAtFoot);
  if (path === "/") return start ? <Redirect to={start.path} /> : <NoAreasPage />;
  if (path === "/gallery") return <GalleryPage />;
  const area = allAreas.find((each) => owns(each, path));
  if (!area) return <NotFoundPage />;
  if (!areas.includes(area)) return <NoAccessPage />;
  return (
    <CrashBoundary key={area.path}>
      <area.Page />
    </CrashBoundary>
  );
}
