import { type Api, ApiError } from "./api";
import { maxPageLength } from "./logic/limits";
import type { NewSession } from "./protocol";

/** Starts a session on the server, and adds the page and the time zone to the visitor's details. */
export function requestSession(api: Api, deploymentPath: string, details: object): Promise<NewSession> {
  // The query and the fragment are left out because they often hold secrets.
  const json = { ...details, page: (location.origin + location.pathname).slice(0, maxPageLength) };
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const create = (json: object) => api.call<NewSession>(`${deploymentPath}/sessions`, { method: "POST", json });
  return create({ ...json, timeZone }).catch((error: unknown) => {
    // Release 5f47f1c does not know the field.
    if (error instanceof ApiError && error.refusedFields.includes("/timeZone")) return create(json);
    throw error;
  });
}
