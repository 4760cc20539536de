import writeIcon from "icons/pencil-square.svg";
import { newId } from "../../../shared/editing";
import { withSearch } from "../../../shared/router";
import { LinkButton } from "../../../shared/ui";
import { articlePath } from "./documents";
import { t } from "./texts";

/** Starts an article whose title is a query that has no answer. */
export function WriteButton({ base, query }: { base: string; query: string }) {
  return (
    <LinkButton size="small" icon={writeIcon} to={withSearch(articlePath(base, newId), { title: query })}>
      {t("write")}
      <span className="visually-hidden">: {query}</span>
    </LinkButton>
  );
}
