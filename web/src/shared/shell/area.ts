import type { ComponentType, ReactNode } from "react";
import type { Session } from "../api/generated";
import { isWithin } from "../router";

/** A feature's part of the app. List it in `areas.ts`. */
export interface Area {
  /** The area owns this path and everything below it, such as `/desktop`. */
  path: string;
  /** Further paths that it owns. */
  otherPaths?: readonly string[];
  label: string;
  /** A label of about eight letters for the rail, if `label` is longer. */
  shortLabel?: string;
  icon: string;
  /** Users for whom this is false see nothing of the area. */
  allows: (session: Session) => boolean;
  /** Users with this role start here, unless an earlier area names another of their roles. */
  startsFor?: Session["clusterRoles"][number] | "planner" | "businessUser";
  /** Puts the area at the foot of the rail. No user starts there. */
  isAtFoot?: boolean;
  /** Keeps the area out of the rail and the palette: only links lead to it. */
  isUnlisted?: boolean;
  /** Fills the content pane, a flex column of fixed height. It picks its view with `usePath` and `matchPath`. */
  Page: ComponentType;
  /** Wraps the whole shell and stays mounted on every page: for shared state, commands and overlays such as offers. */
  Provider?: ComponentType<{ children: ReactNode }>;
  /** Drawn on the area's icon in the rail, such as a count of unread messages. */
  RailBadge?: ComponentType;
  /** Drawn in the rail above the user menu, such as the presence control. Build it from `RailButton`. */
  RailControl?: ComponentType;
}

export function owns(area: Area, path: string): boolean {
  return [area.path, ...(area.otherPaths ?? [])].some((own) => isWithin(own, path));
}

/** A feature's part of an area that several features share. With React's `lazy`, its page loads on first use. */
export interface AreaSection extends Pick<Area, "path" | "icon" | "allows" | "Page"> {
  title: string;
  /** The heading above it in the navigation. */
  group?: string;
}
