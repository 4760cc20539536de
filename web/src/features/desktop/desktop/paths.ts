import { matchPath, usePath } from "../../../shared/router";

export const desktopPath = "/desktop";

export function conversationPath(id: string): string {
  return `${desktopPath}/${encodeURIComponent(id)}`;
}

/** Returns the id of the conversation that the URL names. */
export function useSelectedId(): string | undefined {
  return matchPath("/desktop/{id}", usePath())?.id;
}
