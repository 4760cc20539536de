import { matchPath, usePath } from "../../../../shared/router";
import { NotFoundPage } from "../../../../shared/shell";
import { InteractionPage } from "../interaction/InteractionPage";
import { searchPath } from "./address";
import { SearchPage } from "./SearchPage";

export function SearchPages() {
  const path = usePath();
  const interaction = matchPath("/quality/interactions/{id}", path);
  if (interaction) return <InteractionPage key={interaction.id} id={interaction.id} />;
  return matchPath(searchPath, path) ? <SearchPage /> : <NotFoundPage />;
}
