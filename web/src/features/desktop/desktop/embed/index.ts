import { detachFromHistory, matchPath } from "../../../../shared/router";
import { themes } from "../../../../shared/ui";
import { desktopPath } from "../paths";
import { SignInPopup } from "./SignInPopup";
import { popupPath } from "./useEmbeddedSession";

export { EmbeddedApp } from "./EmbeddedApp";

export const signInPages = { [popupPath]: SignInPopup };

/** If this page is an embedded desktop, sets up its router and theme and returns its id. */
export function prepareEmbedding(): string | undefined {
  const id = matchPath("/embed/{id}", location.pathname)?.id;
  if (!id) return undefined;
  const wanted = new URLSearchParams(location.search).get("theme");
  document.documentElement.dataset.theme = themes.find((theme) => theme === wanted) ?? "system";
  detachFromHistory(desktopPath);
  return id;
}
