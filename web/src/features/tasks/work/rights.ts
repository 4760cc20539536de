import type { Session } from "../../../shared/api/generated";

export const supervises = ({ clusterRoles }: Session) =>
  clusterRoles.some((role) => role === "supervisor" || role === "admin");

export const takesWork = ({ permissions }: Session) => permissions.includes("desktop.use");

export const seesTasks = (session: Session) => supervises(session) || takesWork(session);
