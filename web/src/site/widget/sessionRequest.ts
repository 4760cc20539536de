import type { Api, ApiError } from "./api";
import { maxPageLength } from "./logic/limits";
import type { NewSession } from "./protocol";

/** Starts a session on the server, and adds the page and the time zone to the visitor's details. */
export function requestSession(api: Api, deploymentPath: string, details: object): Promise<NewSession> {
  // The query and the fragment are left out because they often hold secrets.
  const page = (location.origin + location.pathname).slice(0, maxPageLength);
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const create = (leavesMessage?: true) =>
    api.call<NewSession>(`${deploymentPath}/sessions`, {
      method: "POST",
      json: { ...details, page, timeZone, leavesMessage },
    });
  // During a rolling upgrade, an instance of the previous release refuses that field.
  return create(true).catch((error: ApiError) => {
    if (error.status !== 422) throw error;
    return create();
  });
}
